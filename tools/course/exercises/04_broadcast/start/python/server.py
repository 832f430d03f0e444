#!/usr/bin/env python3
from node import Node

node = Node()
values = []  # all values this node has received


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")  # the suggested topology may be ignored


@node.on("broadcast")
def broadcast(message):
    # TODO(1): store message["body"]["message"]
    # TODO(2): send it to the other nodes; node.ids lists all nodes, and node.id is this node
    node.reply(message, type="broadcast_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


# TODO(3): a partition drops messages; resend the values that a node may have missed
# TODO(4): do not waste messages; README.md gives the limits

node.watch(lambda: {"values": len(values)})  # shown in diagrams
node.run()
