# partition: resends only the newest value instead of all missed values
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
    send_to_all(value)
    node.reply(message, type="broadcast_ok")


def send_to_all(value):
    for other in node.ids:
        if other != node.id:
            node.send(other, type="tell", value=value)


def resend():
    if values:
        send_to_all(values[-1])
    node.after(1, resend)


@node.on("tell")
def on_values(message):
    value = message["body"]["value"]
    if value not in values:
        values.append(value)


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.on_start(resend)
node.run()
