#!/usr/bin/env python3
import json
import os
import random

from node import Node

SHARDS = 4
FIRST_OWNERS = ["red"] * SHARDS  # configuration 0

node = Node()


def group_of(name):
    return name.rstrip("0123456789")


def members(group):
    return [name for name in node.ids if group_of(name) == group]


class Raft:
    """Replicates a log of commands in this node's group, and calls `apply(command)` for each committed
    command, in order. After a restart, it applies the log again from the beginning."""

    FILE = "raft.json"

    def __init__(self, apply):
        self.apply = apply
        self.term, self.vote = 0, None
        self.log = [[0, None]]  # [term, command as JSON text]; entry 0 is a placeholder
        self.role = "follower"
        self.commit = 0
        self.waiting = {}  # the callbacks of submit, by index and term
        node.on("RequestVote")(self.on_request_vote)
        node.on("AppendEntries")(self.on_append_entries)

    def is_leader(self):
        return self.role == "leader"

    def submit(self, command, then=None):
        """Appends `command` if this node is the leader, and otherwise does nothing. If the command is
        committed, `then` is called with the result of `apply`, possibly before this call returns."""
        if not self.is_leader():
            return
        self.log.append([self.term, json.dumps(command)])
        self.save()
        self.waiting[len(self.log) - 1, self.term] = then
        self.replicate()
        self.commit_replicated()

    def start(self):
        """Call this once the node has its id, and the state machine its initial state."""
        self.peers = [name for name in members(group_of(node.id)) if name != node.id]
        if os.path.exists(self.FILE):
            with open(self.FILE) as file:
                self.term, self.vote, self.log = json.load(file)
        if not self.peers:
            return self.start_election()
        self.reset_election_timer()
        self.tick()

    def save(self):
        with open(self.FILE + ".new", "w") as file:
            file.write(json.dumps([self.term, self.vote, self.log]))
            file.flush()
            os.fsync(file.fileno())
        os.rename(self.FILE + ".new", self.FILE)
        directory = os.open(".", os.O_RDONLY)
        os.fsync(directory)
        os.close(directory)

    def reset_election_timer(self):
        self.election_at = node.now() + random.uniform(0.25, 0.5)

    def tick(self):
        if self.is_leader():
            self.reset_election_timer()
            self.replicate()
        elif node.now() >= self.election_at:
            self.start_election()
        node.after(0.1 if self.is_leader() else min(0.1, self.election_at - node.now() + 0.001), self.tick)

    def observe_term(self, term):
        if term > self.term:
            self.term, self.vote, self.role = term, None, "follower"
            self.save()

    def last_entry(self):
        return [self.log[-1][0], len(self.log) - 1]

    def start_election(self):
        self.term, self.vote, self.role, self.voters = self.term + 1, node.id, "candidate", set()
        self.save()
        self.reset_election_timer()
        for peer in self.peers:
            node.call(peer, self.on_vote, type="RequestVote", term=self.term, last_entry=self.last_entry())
        self.count_vote(node.id)

    def on_request_vote(self, message):
        body = message["body"]
        self.observe_term(body["term"])
        is_free = body["term"] == self.term and self.vote in (None, message["src"])
        granted = is_free and body["last_entry"] >= self.last_entry()
        if granted:
            self.vote = message["src"]
            self.save()
            self.reset_election_timer()
        node.reply(message, type="voted", term=self.term, granted=granted)

    def on_vote(self, message):
        body = message["body"]
        self.observe_term(body["term"])
        if self.role == "candidate" and body["term"] == self.term and body["granted"]:
            self.count_vote(message["src"])

    def count_vote(self, voter):
        self.voters.add(voter)
        if 2 * len(self.voters) > len(self.peers) + 1:
            self.role = "leader"
            self.next_index = {peer: len(self.log) for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.submit(None)  # commits the entries of earlier terms

    def replicate(self):
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer):
        previous = self.next_index[peer] - 1
        node.call(peer, self.on_appended, type="AppendEntries", term=self.term, prev_log_index=previous,
                  prev_log_term=self.log[previous][0], entries=self.log[previous + 1:], leader_commit=self.commit)

    def on_append_entries(self, message):
        body = message["body"]
        self.observe_term(body["term"])
        previous, entries = body["prev_log_index"], body["entries"]
        if body["term"] == self.term:
            self.role = "follower"
            self.reset_election_timer()
        if body["term"] < self.term or previous >= len(self.log) or self.log[previous][0] != body["prev_log_term"]:
            return node.reply(message, type="appended", term=self.term, success=False, index=self.commit)
        last = previous + len(entries)
        if self.log[previous + 1:last + 1] != entries:
            self.log[previous + 1:] = entries
            self.save()
        node.reply(message, type="appended", term=self.term, success=True, index=last)
        self.commit_up_to(min(body["leader_commit"], last))

    def on_appended(self, message):
        body, peer = message["body"], message["src"]
        self.observe_term(body["term"])
        if not self.is_leader() or body["term"] != self.term:
            return
        self.match_index[peer] = max(self.match_index[peer], body["index"])
        self.next_index[peer] = self.match_index[peer] + 1
        if not body["success"]:
            self.send_entries(peer)
        self.commit_replicated()

    def commit_replicated(self):
        stored = sorted([len(self.log) - 1, *self.match_index.values()])
        index = stored[(len(stored) - 1) // 2]
        if self.log[index][0] == self.term:
            self.commit_up_to(index)

    def commit_up_to(self, index):
        while self.commit < index:
            self.commit += 1
            term, text = self.log[self.commit]
            command, then = json.loads(text), self.waiting.pop((self.commit, term), None)
            result = None if command is None else self.apply(command)
            if then:
                then(result)


def execute(values, body):
    """Executes a client's request on `values`, and returns the body of the response."""
    key = str(body["key"])  # the keys of a JSON object are strings
    if body["type"] == "write":
        values[key] = body["value"]
        return {"type": "write_ok"}
    if key not in values:
        return {"type": "error", "code": 20, "text": "no such key"}
    if body["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if values[key] != body["from"]:
        return {"type": "error", "code": 22, "text": "the value differs"}
    values[key] = body["to"]
    return {"type": "cas_ok"}


# The replicated state. Only the functions that apply commands change it.
configurations = [FIRST_OWNERS]  # the controller has all; a group has those that it has started
last_configure = 0  # the msg_id of the operator's latest request
serving = {}  # by shard: {"values": {key: value}, "sessions": {client: [msg_id, response]}}
leaving = {}  # by shard: the same, until the new owner has stored it


def current():
    return len(configurations) - 1


def is_settled():
    """Returns True if all moves of the current configuration from and to this group are complete."""
    owned = [shard for shard in range(SHARDS) if configurations[-1][shard] == group_of(node.id)]
    return not leaving and all(shard in serving for shard in owned)


def apply_configure(msg_id, owners):
    global last_configure
    if msg_id > last_configure:
        last_configure = msg_id
        configurations.append(owners)


def apply_start(number, owners):
    if number != current() + 1 or not is_settled():
        return
    configurations.append(owners)
    for shard in list(serving):
        if owners[shard] != group_of(node.id):
            leaving[shard] = serving.pop(shard)


def apply_install(number, shard, data):
    if number == current() and shard not in serving:
        serving[shard] = data


def apply_delete(number, shard):
    if number == current():
        leaving.pop(shard, None)


def apply_request(client, body):
    """Returns the response, or None if the shard is not served here or the request is obsolete."""
    data = serving.get(body["key"] % SHARDS)
    if data is None:
        return None
    last_id, response = data["sessions"].get(client, [-1, None])
    if body["msg_id"] < last_id:
        return None
    if body["msg_id"] > last_id:
        response = execute(data["values"], body)
        data["sessions"][client] = [body["msg_id"], response]
    return response


COMMANDS = {"configure": apply_configure, "start": apply_start, "install": apply_install,
            "delete": apply_delete, "request": apply_request}
raft = Raft(lambda command: COMMANDS[command[0]](*command[1:]))


def call_group(group, then, **body):
    """Sends a request to all nodes of a group. Only the leader responds."""
    for member in members(group):
        node.call(member, lambda reply: then(reply["body"]), **body)


@node.on("read")
@node.on("write")
@node.on("cas")
def route(request):
    deadline = node.now() + 2.2
    is_answered = False

    def answer(reply):
        nonlocal is_answered
        is_answered = True
        node.reply(request, **reply["response"])

    def attempt():
        if is_answered or node.now() > deadline:
            return
        owner = configurations[-1][request["body"]["key"] % SHARDS]
        call_group(owner, answer, type="forward", client=request["src"], request=request["body"])
        node.after(0.15, attempt)

    attempt()


@node.on("forward")
def forward(message):
    def respond(response):
        if response is not None:
            node.reply(message, type="forward_ok", response=response)

    body = message["body"]
    if body["request"]["key"] % SHARDS in serving:
        raft.submit(["request", body["client"], body["request"]], respond)


@node.on("configure")
def configure(message):
    body = message["body"]
    raft.submit(["configure", body["msg_id"], body["owners"]], lambda _: node.reply(message, type="configure_ok"))


@node.on("query")
def query(message):
    number = message["body"]["number"]
    if number <= current():
        node.reply(message, type="query_ok", number=number, owners=configurations[number])


@node.on("transfer")
def transfer(message):
    body = message["body"]
    if body["number"] <= current():  # otherwise the sender must try again later
        raft.submit(["install", body["number"], body["shard"], body["data"]],
                    lambda _: node.reply(message, type="transfer_ok", number=body["number"], shard=body["shard"]))


def advance():
    """Asks for the next configuration, or sends the leaving shards to their new owners."""
    if not raft.is_leader():
        return
    if is_settled():
        call_group("controller", on_configuration, type="query", number=current() + 1)
    for shard, data in leaving.items():
        call_group(configurations[-1][shard], on_transferred, type="transfer", number=current(), shard=shard, data=data)


def on_configuration(reply):
    if reply["number"] > current():
        raft.submit(["start", reply["number"], reply["owners"]], lambda _: advance())


def on_transferred(reply):
    raft.submit(["delete", reply["number"], reply["shard"]])


def poll():
    advance()
    node.after(0.15, poll)


@node.on_start
def start():
    for shard in range(SHARDS):
        if FIRST_OWNERS[shard] == group_of(node.id):
            serving[shard] = {"values": {}, "sessions": {}}
    raft.start()
    if node.id != "controller":
        node.after(0.15, poll)


def watched_state():
    keys = sorted(int(key) for data in [*serving.values(), *leaving.values()] for key in data["values"])
    return {"role": raft.role, "term": raft.term, "configuration": current(), "serving": sorted(serving), "keys": keys}


node.watch(watched_state)
node.run()
