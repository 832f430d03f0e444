# partition: a value that is resent after a lost acknowledgement is stored twice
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
            send_pending(other, value)
    node.reply(message, type="broadcast_ok")


def send_pending(other, value):
    acks = []
    node.call(other, acks.append, type="tell", value=value)

    def look():
        if not acks:
            send_pending(other, value)

    node.after(0.5, look)


@node.on("tell")
def on_values(message):
    values.append(message["body"]["value"])
    node.reply(message, type="tell_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
