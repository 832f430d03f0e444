"""A node library for Maelstrom's protocol. It reads messages from standard input and writes
messages to standard output, one JSON object per line.

    node = Node()

    @node.on("echo")
    def echo(message):
        node.reply(message, type="echo_ok", echo=message["body"]["echo"])

    node.run()

Handlers run one at a time. Logs go to standard error: node.log("...").
"""

import json
import os
import sys
import threading


class Node:
    def __init__(self):
        self.id = None  # e.g. "n1"; set when the node is initialised
        self.ids = []  # all node ids, including this node's
        self._handlers = {"init": self._init}
        self._starts = []
        self._callbacks = {}  # reply callbacks, by request msg_id
        self._last_number = 0
        self._lock = threading.RLock()  # needed when timers run on threads
        # A simulation uses simulated time: the simulator fires each timer by sending a message.
        self._has_clock = "SIM_SEED" in os.environ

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
        line = json.dumps({"src": self.id, "dest": dest, "body": body})
        sys.stdout.write(line + "\n")
        sys.stdout.flush()

    def reply(self, request, **body):
        """Sends `body` as the reply to `request`."""
        self.send(request["src"], in_reply_to=request["body"].get("msg_id"), **body)

    def error(self, request, code, text):
        """Sends an error: 11 unavailable, 20 no such key, 22 value mismatch, 30 conflict."""
        self.reply(request, type="error", code=code, text=text)

    def call(self, dest, then, **body):
        """Sends a request and calls `then` with the reply, which may never arrive."""
        self._last_number += 1
        self._callbacks[self._last_number] = then
        self.send(dest, msg_id=self._last_number, **body)

    def after(self, seconds, action):
        """Calls `action` once after `seconds`."""
        if self._has_clock:
            self.call("clock", lambda _: action(), type="sleep", ms=round(seconds * 1000))
        else:
            timer = threading.Timer(seconds, self._locked, [action])
            timer.daemon = True
            timer.start()

    def log(self, *words):
        print(*words, file=sys.stderr, flush=True)

    def run(self):
        """Handles messages until standard input ends."""
        for line in sys.stdin:
            self._locked(self._handle, json.loads(line))

    def _locked(self, action, *arguments):
        with self._lock:
            action(*arguments)

    def _handle(self, message):
        body = message["body"]
        if "in_reply_to" in body:
            then = self._callbacks.pop(body["in_reply_to"], None)
            if then:
                then(message)
        elif body["type"] in self._handlers:
            self._handlers[body["type"]](message)
        else:
            self.error(message, 10, "no handler for " + body["type"])

    def _init(self, message):
        self.id = message["body"]["node_id"]
        self.ids = message["body"]["node_ids"]
        self.reply(message, type="init_ok")
        for start in self._starts:
            start()
