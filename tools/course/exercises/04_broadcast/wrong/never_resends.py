# partition: never resends messages lost in a partition
from node import Node

node = Node()
values = []


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")


@node.on("broadcast")
def broadcast(message):
    value = message["body"]["message"]
    values.append(value)
    for other in node.ids:
        if other != node.id:
            node.send(other, type="tell", value=value)
    node.reply(message, type="broadcast_ok")


@node.on("tell")
def on_values(message):
    values.append(message["body"]["value"])


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
