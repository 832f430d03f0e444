#!/usr/bin/env python3
from node import Node

PRIMARY, BACKUP, WITNESS = "n1", "n2", "n3"

node = Node()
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
    # TODO(1): only one node serves. The others reply: node.error(message, 11, "try another node")
    answer = execute(message["body"])
    # TODO(3): reply only after the backup has the state that the reply reflects
    node.reply(message, **answer)


def heartbeat():
    # TODO(2): the backup takes over after half a second without a message from the primary
    # TODO(4): it must ask the witness first. So must a primary whose backup is silent
    node.after(0.1, heartbeat)


node.on_start(heartbeat)
node.watch(lambda: {"values": values})  # shown in diagrams
node.run()
