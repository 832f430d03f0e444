#!/usr/bin/env python3
import json
import os
import random

from node import Node

FILE = "paxos.json"

node = Node()
acceptors = {}  # by str(key), because the keys of a JSON object are strings
last_key = 0  # the key that diagrams show
last_round = 0  # the highest round that this node has used or seen
attempts = {}  # the attempts in progress, by ballot
chosen = {}  # the values that are known to be chosen, by key


def write_file(state):
    """Replaces the stored state atomically. Returns when the new state would survive a crash."""
    with open(FILE + ".new", "w") as file:
        file.write(json.dumps(state))
        file.flush()
        os.fsync(file.fileno())
    os.rename(FILE + ".new", FILE)
    directory = os.open(".", os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def read_file():
    """Returns the stored state, or None if there is none."""
    if not os.path.exists(FILE):
        return None
    with open(FILE) as file:
        return json.load(file)


def save():
    write_file([acceptors, last_round])


def acceptor_of(key):
    global last_key
    last_key = key
    return acceptors.setdefault(str(key), {"promised": 0, "accepted_ballot": 0, "accepted_value": None})


@node.on("prepare")
def prepare(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    acceptor = acceptor_of(key)
    if ballot < acceptor["promised"]:
        return node.send(message["src"], type="refused", promised=acceptor["promised"])
    acceptor["promised"] = ballot
    save()
    node.send(message["src"], type="promise", key=key, ballot=ballot,
              accepted_ballot=acceptor["accepted_ballot"], accepted_value=acceptor["accepted_value"])


@node.on("accept")
def accept(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    acceptor = acceptor_of(key)
    if ballot < acceptor["promised"]:
        return node.send(message["src"], type="refused", promised=acceptor["promised"])
    acceptor["promised"] = ballot
    acceptor["accepted_ballot"] = ballot
    acceptor["accepted_value"] = message["body"]["value"]
    save()
    node.send(message["src"], type="accepted", key=key, ballot=ballot)


class Attempt:
    """One ballot on behalf of one client request."""

    def __init__(self, request):
        self.request = request
        self.promises = {}  # by acceptor
        self.value = None  # the proposed value; None during the first phase
        self.voters = set()  # the acceptors that have accepted it


def is_majority(nodes):
    return len(nodes) > len(node.ids) // 2


def broadcast(**body):
    for other in node.ids:
        node.send(other, **body)


def respond(request, value):
    """Responds to a client, given the chosen value or None."""
    if request["body"]["type"] == "read":
        node.reply(request, type="read_ok", value=value)
    elif request["body"]["value"] == value:
        node.reply(request, type="write_ok")
    else:
        node.error(request, 22, "another value is chosen")


@node.on("read")
@node.on("write")
def serve(request):
    propose(request, node.now() + 2.5)


def propose(request, deadline):
    global last_round
    key = request["body"]["key"]
    if key in chosen:
        return respond(request, chosen[key])
    last_round += 1
    save()  # a ballot must not be used again after a restart
    ballot = last_round * 10 + node.ids.index(node.id)
    attempts[ballot] = Attempt(request)
    broadcast(type="prepare", key=key, ballot=ballot)

    def retry():
        if attempts.pop(ballot, None) and node.now() < deadline:
            propose(request, deadline)

    node.after(random.uniform(0.12, 0.3), retry)


@node.on("promise")
def promise(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    attempt = attempts.get(ballot)
    if attempt is None or attempt.value is not None:
        return
    attempt.promises[message["src"]] = message["body"]
    if not is_majority(attempt.promises):
        return
    highest = max(attempt.promises.values(), key=lambda body: body["accepted_ballot"])
    if highest["accepted_ballot"] > 0:
        attempt.value = highest["accepted_value"]
    elif attempt.request["body"]["type"] == "write":
        attempt.value = attempt.request["body"]["value"]
    else:
        return respond(attempts.pop(ballot).request, None)
    broadcast(type="accept", key=key, ballot=ballot, value=attempt.value)


@node.on("accepted")
def accepted(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    attempt = attempts.get(ballot)
    if attempt is None:
        return
    attempt.voters.add(message["src"])
    if is_majority(attempt.voters):
        chosen[key] = attempt.value
        respond(attempts.pop(ballot).request, attempt.value)


@node.on("refused")
def refused(message):
    global last_round
    last_round = max(last_round, message["body"]["promised"] // 10)


@node.on_start
def start():
    global acceptors, last_round
    acceptors, last_round = read_file() or ({}, 0)


node.watch(lambda: {"key": last_key, **acceptors.get(str(last_key), {})})
node.run()
