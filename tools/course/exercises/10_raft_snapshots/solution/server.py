#!/usr/bin/env python3
import json
import os
import random

from node import Node

FILE = "state.json"  # in this node's own directory, which survives a crash
LOG_MAX = 20  # applied entries to keep before taking a snapshot

node = Node()
# These five variables are persistent.
term = 0
vote = None  # the candidate voted for in this term
snapshot = []  # key-value pairs as of the first entry in the log
log = [[0, None]]  # [term, request] for each entry; the first entry is already applied
first_index = 0  # the index of the first entry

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
        json.dump([term, vote, snapshot, log, first_index], file)


def load():
    global term, vote, snapshot, log, first_index, values, commit_index
    if os.path.exists(FILE):
        with open(FILE) as file:
            term, vote, snapshot, log, first_index = json.load(file)
        values, commit_index = dict(snapshot), first_index


def last_index():
    return first_index + len(log) - 1


def has(index, of_term):
    """Whether the entry at `index` matches. Snapshot entries are committed, so they match."""
    if index <= first_index:
        return True
    return index <= last_index() and log[index - first_index][0] == of_term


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
    save()
    waiting[last_index(), term] = message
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
    save()
    reset_election_timer()  # the election may end without a winner
    for other in others():
        last = {"last_log_index": last_index(), "last_log_term": log[-1][0]}
        node.call(other, count_vote, type="RequestVote", term=term, **last)


@node.on("RequestVote")
def request_vote(message):
    global vote
    body = message["body"]
    observe_term(body["term"])
    has_all = [body["last_log_term"], body["last_log_index"]] >= [log[-1][0], last_index()]
    granted = body["term"] == term and vote in (None, message["src"]) and has_all
    if granted:
        vote = message["src"]
        save()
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
            next_index[other], match_index[other] = last_index() + 1, 0
        heartbeat(term)


def observe_term(other_term):
    """Becomes a follower in `other_term` if that term is later than the current term."""
    global term, vote, role
    if other_term > term:
        if role == "leader":
            reset_election_timer()
        term, vote, role = other_term, None, "follower"
        save()


def heartbeat(of_term):
    if role != "leader" or term != of_term:
        return
    for other in others():
        send_entries(other)
    node.after(0.05, lambda: heartbeat(of_term))


def send_entries(other):
    """Sends the entries that `other` may lack. Without entries, the message is a heartbeat."""
    of_term, before = term, next_index[other] - 1
    if before < first_index:
        return send_snapshot(other)
    entries = log[before - first_index + 1 :]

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

    place = {"prev_log_index": before, "prev_log_term": log[before - first_index][0]}
    news = {"entries": entries, "leader_commit": commit_index}
    node.call(other, on_reply, type="AppendEntries", term=term, **place, **news)


def send_snapshot(other):
    of_term, index = term, first_index

    def on_reply(answer):
        observe_term(answer["body"]["term"])
        if role == "leader" and term == of_term:
            match_index[other] = max(match_index[other], index)
            next_index[other] = match_index[other] + 1

    last = {"last_included_index": first_index, "last_included_term": log[0][0]}
    node.call(other, on_reply, type="InstallSnapshot", term=term, **last, data=snapshot)


def advance_commit_index():
    """Commits up to the last entry that is stored on a majority, if it is from the current term."""
    copies = sorted([last_index(), *match_index.values()])
    index = copies[(len(node.ids) - 1) // 2]
    if index > commit_index and log[index - first_index][0] == term:
        commit(index)


def commit(index):
    global commit_index
    while commit_index < index:
        commit_index += 1
        of_term, request = log[commit_index - first_index]
        answer = execute(request)
        message = waiting.pop((commit_index, of_term), None)
        if message:
            node.reply(message, **answer)
    if commit_index - first_index > LOG_MAX:
        take_snapshot()


def take_snapshot():
    """Saves the current values as the snapshot and discards the applied entries."""
    global snapshot, log, first_index
    snapshot = list(values.items())  # a list, because the keys of a JSON object are strings
    log = log[commit_index - first_index :]
    first_index = commit_index
    save()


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
        success = has(before, body["prev_log_term"])
    if success:
        store(before + 1, entries)
        commit(min(body["leader_commit"], before + len(entries)))
    node.reply(message, type="appended", term=term, success=success)


def store(first, entries):
    for index, entry in enumerate(entries, first):
        if not has(index, entry[0]):
            del log[index - first_index :]  # drop an earlier leader's uncommitted entries
        if index == last_index() + 1:
            log.append(entry)
    if entries:
        save()


@node.on("InstallSnapshot")
def install_snapshot(message):
    global role, snapshot, log, first_index, values, commit_index
    body = message["body"]
    observe_term(body["term"])
    if body["term"] == term:
        role = "follower"
        reset_election_timer()
        index, of_term = body["last_included_index"], body["last_included_term"]
        if index > commit_index:  # otherwise the snapshot is stale
            log = log[index - first_index :] if has(index, of_term) else [[of_term, None]]
            snapshot, first_index = body["data"], index
            values, commit_index = dict(snapshot), index
            save()
    node.reply(message, type="installed", term=term)


@node.on_start
def start():
    random.seed(node.id + os.environ.get("SIM_SEED", ""))  # makes runs reproducible
    load()
    reset_election_timer()


@node.watch
def state():
    """Lets the simulator draw this node's state and check Raft's properties on it."""
    entries = dict(log=log[1:], commit=commit_index, snapshot_index=first_index)
    return dict(role=role, term=term, vote=vote, **entries)


node.run()
