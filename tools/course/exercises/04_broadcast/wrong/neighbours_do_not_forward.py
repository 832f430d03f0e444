# many nodes: sends values to its neighbours, which do not forward them
from node import Node

node = Node()
values = []
neighbours = []


@node.on("topology")
def topology(message):
    neighbours.extend(message["body"]["topology"][node.id])
    node.reply(message, type="topology_ok")


@node.on("broadcast")
def broadcast(message):
    value = message["body"]["message"]
    values.append(value)
    for other in neighbours:
        node.send(other, type="tell", value=value)
    node.reply(message, type="broadcast_ok")


@node.on("tell")
def on_values(message):
    values.append(message["body"]["value"])


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
