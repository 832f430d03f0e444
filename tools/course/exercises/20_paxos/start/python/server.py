#!/usr/bin/env python3
import json
import os

from node import Node

FILE = "paxos.json"

node = Node()
acceptors = {}  # by str(key), because the keys of a JSON object are strings
last_key = 0  # the key that diagrams show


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


def acceptor_of(key):
    global last_key
    last_key = key
    return acceptors.setdefault(str(key), {"promised": 0, "accepted_ballot": 0, "accepted_value": None})


@node.on("prepare")
def prepare(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    acceptor = acceptor_of(key)
    # TODO(1): refuse a ballot that is too low, and remember the promise
    node.send(message["src"], type="promise", key=key, ballot=ballot,
              accepted_ballot=acceptor["accepted_ballot"], accepted_value=acceptor["accepted_value"])


@node.on("accept")
def accept(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    # TODO(1): keep your promises, and remember the proposal
    node.send(message["src"], type="accepted", key=key, ballot=ballot)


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
    # TODO(2): pick a ballot that no other node uses, and broadcast prepare
    # TODO(3): if this attempt has not succeeded after a random delay, try a higher ballot
    respond(request, request["body"].get("value"))


@node.on("promise")
def promise(message):
    pass  # TODO(2): with promises from a majority, pick the value and broadcast accept


@node.on("accepted")
def accepted(message):
    pass  # TODO(2): once the value is chosen, respond to the client


@node.on_start
def start():
    pass  # TODO(4): restore the state with read_file. Where must you call write_file, and with which state?


node.watch(lambda: {"key": last_key, **acceptors.get(str(last_key), {})})
node.run()
