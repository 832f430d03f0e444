# one node: each value overwrites the previous value
from node import Node

node = Node()
values = []


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")


@node.on("broadcast")
def broadcast(message):
    values[:] = [message["body"]["message"]]
    node.reply(message, type="broadcast_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
