# partition: gives up after three attempts in half a second, but a partition lasts longer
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
            send_pending(other, value, 3)
    node.reply(message, type="broadcast_ok")


def send_pending(other, value, tries):
    acks = []
    node.call(other, acks.append, type="tell", value=value)

    def look():
        if not acks and tries > 1:
            send_pending(other, value, tries - 1)

    node.after(0.2, look)


@node.on("tell")
def on_values(message):
    value = message["body"]["value"]
    if value not in values:
        values.append(value)
    node.reply(message, type="tell_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.run()
