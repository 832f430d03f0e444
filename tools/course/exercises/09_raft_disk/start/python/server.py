#!/usr/bin/env python3
import json
import os
import random

from node import Node

FILE = "state.json"  # in this node's own directory, which survives a crash

node = Node()
term = 0
vote = None  # the candidate voted for in this term
log = [[0, None]]  # [term, request] for each entry; entry 0 is a sentinel shared by all nodes

role = "follower"  # or "candidate", or "leader"
voters = set()  # nodes that voted for this node in this term
last_timer = 0
commit_index = 0  # entries up to this index are committed and applied
values = {}
waiting = {}  # client requests, by the index and term of their entries
next_index = {}  # for each peer: the next entry to send
match_index = {}  # per peer: the last entry known to match


def save():
    """Must be called after each change, before any message reveals the change."""
    with open(FILE, "w") as file:
        json.dump([], file)  # TODO(1): save the persistent state


def load():
    if os.path.exists(FILE):
        with open(FILE) as file:
            json.load(file)  # TODO(1): restore the persistent state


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
    log.append([term, message["body"]])
    # TODO(1): save() is not called anywhere yet
    waiting[len(log) - 1, term] = message
    for other in others():
        send_entries(other)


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
        last = {"last_log_index": len(log) - 1, "last_log_term": log[-1][0]}
        node.call(other, count_vote, type="RequestVote", term=term, **last)


@node.on("RequestVote")
def request_vote(message):
    global vote
    body = message["body"]
    observe_term(body["term"])
    has_all = [body["last_log_term"], body["last_log_index"]] >= [log[-1][0], len(log) - 1]
    granted = body["term"] == term and vote in (None, message["src"]) and has_all
    if granted:
        vote = message["src"]
        # TODO(3): a node that has voted must not vote again in this term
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
        for other in others():
            next_index[other], match_index[other] = len(log), 0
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
    """Sends the entries that `other` may lack. Without entries, the message is a heartbeat."""
    of_term, before = term, next_index[other] - 1
    entries = log[before + 1 :]

    def on_reply(answer):
        observe_term(answer["body"]["term"])
        if role != "leader" or term != of_term:
            return
        if answer["body"]["success"]:
            match_index[other] = max(match_index[other], before + len(entries))
            next_index[other] = match_index[other] + 1
            advance_commit_index()
        else:  # the peer lacks the preceding entry
            next_index[other] = before
            send_entries(other)

    place = {"prev_log_index": before, "prev_log_term": log[before][0]}
    news = {"entries": entries, "leader_commit": commit_index}
    node.call(other, on_reply, type="AppendEntries", term=term, **place, **news)


def advance_commit_index():
    """Commits up to the last entry that is stored on a majority, if it is from the current term."""
    copies = sorted([len(log) - 1, *match_index.values()])
    index = copies[(len(node.ids) - 1) // 2]
    if log[index][0] == term:
        commit(index)


def commit(index):
    global commit_index
    while commit_index < index:
        commit_index += 1
        of_term, request = log[commit_index]
        answer = execute(request)
        message = waiting.pop((commit_index, of_term), None)
        if message:
            node.reply(message, **answer)


@node.on("AppendEntries")
def append_entries(message):
    global role
    body = message["body"]
    observe_term(body["term"])
    before, entries = body["prev_log_index"], body["entries"]
    success = False
    if body["term"] == term:
        role = "follower"
        reset_election_timer()
        success = before < len(log) and log[before][0] == body["prev_log_term"]
    if success:
        store(before + 1, entries)
        commit(min(body["leader_commit"], before + len(entries)))
    node.reply(message, type="appended", term=term, success=success)


def store(first, entries):
    for index, entry in enumerate(entries, first):
        if index < len(log) and log[index][0] != entry[0]:
            del log[index:]  # drop an earlier leader's uncommitted entries
        if index == len(log):
            log.append(entry)
    # TODO(2): an acknowledged entry must survive a crash


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    load()
    reset_election_timer()


@node.watch
def state():
    """Lets the simulator draw this node's state and check Raft's properties on it."""
    return dict(role=role, term=term, vote=vote, log=log[1:], commit=commit_index)


node.run()
