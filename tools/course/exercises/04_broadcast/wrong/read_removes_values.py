# one node: a read omits values that an earlier read returned
from node import Node

node = Node()
values = []


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")


@node.on("broadcast")
def broadcast(message):
    values.append(message["body"]["message"])
    node.reply(message, type="broadcast_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)
    values.clear()


node.run()
