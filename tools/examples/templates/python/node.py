"""A node library for Maelstrom's protocol. It reads messages from standard input and writes
messages to standard output, one JSON object per line.

    node = Node()

    @node.on("echo")
    def echo(message):
        node.reply(message, type="echo_ok", echo=message["body"]["echo"])

    node.run()

Handlers run one at a time. Any thread may send. Logs go to standard error: node.log("...").
"""

import json
import os
import sys
import threading
import time


class Node:
    def __init__(self):
        self.id = None  # e.g. "n1"; set when the node is initialised
        self.ids = []  # all node ids, including this node's
        self._handlers = {"init": self._init}
        self._starts = []
        self._callbacks = {}  # reply callbacks, by request msg_id
        self._last_number = 0
        self._lock = threading.RLock()  # held while a handler runs
        self._output_lock = threading.RLock()
        self._is_simulated = "SIM_SEED" in os.environ
        self._is_started = False
        self._time_ns = os.environ.get("SIM_TIME_NS")  # the simulated time, if messages carry it
        self._watched = None
        self._reported = {}  # the JSON text of each watched value, except the log
        self._reported_log = None

    def on(self, type):
        """Registers the handler for a message type. The handler receives the whole message."""

        def register(handler):
            self._handlers[type] = handler
            return handler

        return register

    def on_start(self, action):
        """Calls `action` once, after the node has been initialised and `id` is set."""
        self._starts.append(action)
        return action

    def send(self, dest, **body):
        """Sends a message without waiting for a reply. It may be lost, delayed or reordered."""
        self._write(json.dumps({"src": self.id, "dest": dest, "body": body}) + "\n")

    def reply(self, request, **body):
        """Sends `body` as the reply to `request`."""
        if "msg_id" in request["body"]:
            body["in_reply_to"] = request["body"]["msg_id"]
        self.send(request["src"], **body)

    def error(self, request, code, text):
        """Sends an error: 11 unavailable, 20 no such key, 22 value mismatch, 30 conflict."""
        self.reply(request, type="error", code=code, text=text)

    def call(self, dest, then, **body):
        """Sends a request and calls `then` with the reply, which may never arrive."""
        with self._output_lock:
            self._last_number += 1
            number = self._last_number
            self._callbacks[number] = then
        self.send(dest, msg_id=number, **body)

    ask = call  # its name in version 0.1; the grader supplies this file to older solutions too

    def after(self, seconds, action):
        """Calls `action` once after `seconds`."""
        if self._is_simulated:
            self.call("clock", lambda _: action(), type="sleep", ms=round(seconds * 1000))
        else:
            timer = threading.Timer(seconds, self._locked, [action])
            timer.daemon = True
            timer.start()

    def now(self):
        """Returns the seconds on this node's monotonic clock. Only differences are meaningful."""
        return time.monotonic() if self._time_ns is None else int(self._time_ns) / 1e9

    def watch(self, state):
        """Shows the dict that `state()` returns in the simulator's diagrams. It is evaluated before
        each send and after each handler. Raft's properties are checked on these keys: role, term,
        vote, log (a list of [term, command]), commit, and snapshot_index (the index before the log).
        """
        self._watched = state
        return state

    def log(self, *words):
        sys.stderr.write(" ".join(map(str, words)) + "\n")
        sys.stderr.flush()

    def run(self):
        """Handles messages until standard input ends."""
        for line in sys.stdin:
            self._locked(self._handle, json.loads(line))

    def _locked(self, action, *arguments):
        with self._lock:
            try:
                action(*arguments)
                self._write("")
            except Exception as error:
                self._exit_with(error, arguments)

    def _handle(self, message):
        self._time_ns = message.get("time_ns")
        body = message["body"]
        if "in_reply_to" in body:
            then = self._callbacks.pop(body["in_reply_to"], None)
            if then:
                then(message)
        elif body["type"] in self._handlers:
            self._handlers[body["type"]](message)
        elif "msg_id" in body:
            self.error(message, 10, "no handler for " + body["type"])
        elif self._is_simulated:
            self.send("observer", type="error", code=10, text="no handler for " + body["type"])

    def _init(self, message):
        self.id = message["body"]["node_id"]
        self.ids = message["body"]["node_ids"]
        self._last_number += message["body"]["msg_id"] - 1  # higher after each restart
        self.reply(message, type="init_ok")
        for start in self._starts:
            start()
        self._is_started = True

    def _write(self, line):
        # `state()` may take the program's own lock, so it is called before the output is locked.
        is_watched = self._watched and self._is_started and self._is_simulated
        state = self._watched() if is_watched else {}
        with self._output_lock:
            text = self._report_of(state) + line
            if text:
                sys.stdout.write(text)
                sys.stdout.flush()

    def _report_of(self, state):
        """Returns a message with the parts of `state` that have changed, or an empty string."""
        changes = {}
        for key, value in state.items():
            if key == "log":
                continue
            text = value if isinstance(value, (int, str, type(None))) else _to_json(value)
            if self._reported.get(key, self) != text:
                self._reported[key], changes[key] = text, value
        if "log" in state:
            log = list(state["log"])
            old = None if "snapshot_index" in changes else self._reported_log
            if log != old:
                same = min(len(log), len(old or []))
                if old and log[:same] != old[:same]:
                    same = next(i for i in range(same) if log[i] != old[i])
                changes.update(log_from=state.get("snapshot_index", 0) + same + 1, log=log[same:])
                self._reported_log = log
        if not changes:
            return ""
        return _to_json({"dest": "observer", "body": {**changes, "type": "state"}}) + "\n"

    def _exit_with(self, error, arguments):
        """Prints the stack frames of `error` that are outside this library, and ends the program."""
        import traceback

        frames = [f for f in traceback.extract_tb(error.__traceback__) if f.filename != __file__]
        for frame in frames[-4:]:
            self.log(f"{os.path.basename(frame.filename)}:{frame.lineno} in {frame.name}")
            self.log("   ", frame.line)
        self.log(traceback.format_exception_only(type(error), error)[-1].rstrip())
        if arguments and arguments[0].get("src") != "clock":
            self.log("while handling", json.dumps(arguments[0]["body"]), "from", arguments[0]["src"])
        os._exit(1)


def _to_json(value):
    def plain(other):
        if isinstance(other, (set, frozenset)):
            return sorted(other, key=repr)
        if hasattr(other, "_name_"):  # a member of an enum
            return other.name
        return vars(other) if hasattr(other, "__dict__") else repr(other)

    return json.dumps(value, default=plain, skipkeys=True)
