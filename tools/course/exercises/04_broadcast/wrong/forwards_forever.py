# many nodes: forwards every value, even a known value, so messages circulate forever
from node import Node

node = Node()
values = []


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")


@node.on("broadcast")
def broadcast(message):
    store(message["body"]["message"])
    node.reply(message, type="broadcast_ok")


@node.on("tell")
def on_values(message):
    store(message["body"]["value"])


def store(value):
    if value not in values:
        values.append(value)
    for other in node.ids:
        if other != node.id:
            node.send(other, type="tell", value=value)


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
