#!/usr/bin/env python3
import os
import random

from node import Node

node = Node()
term = 0
vote = None  # the candidate voted for in this term
role = "follower"  # or "candidate", or "leader"
voters = set()  # nodes that voted for this node in this term
last_timer = 0

log = [[0, None]]  # [term, request] for each entry; entry 0 is a sentinel shared by all nodes
commit_index = 0  # entries up to this index are committed and applied
values = {}


def execute(body):
    """Executes a client request and returns the response."""
    key = body["key"]
    if body["type"] == "write":
        values[key] = body["value"]
        return {"type": "write_ok"}
    if key not in values:
        return {"type": "error", "code": 20, "text": "no such key"}
    if body["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if values[key] != body["from"]:
        return {"type": "error", "code": 22, "text": "another value"}
    values[key] = body["to"]
    return {"type": "cas_ok"}


@node.on("read")
@node.on("write")
@node.on("cas")
def serve(message):
    if role != "leader":
        return node.error(message, 11, "try another node")
    # TODO(1): append the request to the log and replicate it; the other nodes apply it too
    # TODO(2): apply it and reply once a majority has stored it
    node.reply(message, **execute(message["body"]))


def others():
    return [other for other in node.ids if other != node.id]


def election_timeout():
    """Returns a random election timeout, in seconds."""
    return random.uniform(0.15, 0.3)


def reset_election_timer():
    """Resets the election timer. When it expires, this node starts an election."""
    global last_timer
    last_timer += 1
    number = last_timer
    node.after(election_timeout(), lambda: number == last_timer and start_election())


def start_election():
    """Starts an election in a new term."""
    global term, vote, role, voters
    if role == "leader":
        return
    term, vote, role, voters = term + 1, node.id, "candidate", {node.id}
    reset_election_timer()  # the election may end without a winner
    for other in others():
        node.call(other, count_vote, type="RequestVote", term=term)


@node.on("RequestVote")
def request_vote(message):
    global vote
    body = message["body"]
    observe_term(body["term"])
    # TODO(4): reject a candidate whose log is less up to date than this node's
    granted = body["term"] == term and vote in (None, message["src"])
    if granted:
        vote = message["src"]
        reset_election_timer()
    node.reply(message, type="voted", term=term, granted=granted)


def count_vote(answer):
    global role
    body = answer["body"]
    observe_term(body["term"])
    if role != "candidate" or body["term"] != term or not body["granted"]:
        return
    voters.add(answer["src"])
    if len(voters) > len(node.ids) // 2:
        role = "leader"
        heartbeat(term)


def observe_term(other_term):
    """Becomes a follower in `other_term` if that term is later than the current term."""
    global term, vote, role
    if other_term > term:
        if role == "leader":
            reset_election_timer()
        term, vote, role = other_term, None, "follower"


def heartbeat(of_term):
    if role != "leader" or term != of_term:
        return
    for other in others():
        send_entries(other)
    node.after(0.05, lambda: heartbeat(of_term))


def send_entries(other):
    # TODO(1): send entries and the commit index
    # TODO(3): identify the preceding entry. A node that lacks it rejects and needs earlier entries
    node.call(other, on_reply, type="AppendEntries", term=term)


def on_reply(answer):
    observe_term(answer["body"]["term"])
    # TODO(2): track which entries each node has
    # TODO(5): do not commit an entry from an earlier term by counting replicas


@node.on("AppendEntries")
def append_entries(message):
    global role
    body = message["body"]
    observe_term(body["term"])
    if body["term"] == term:
        role = "follower"
        reset_election_timer()
        # TODO(1): store the entries in the log, and apply the committed entries
        # TODO(3): store each at its index, replacing any conflicting entry from another leader
    node.reply(message, type="appended", term=term)


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    reset_election_timer()


@node.watch
def state():
    """Lets the simulator draw this node's state and check Raft's properties on it."""
    return dict(role=role, term=term, vote=vote, log=log[1:], commit=commit_index)


node.run()
