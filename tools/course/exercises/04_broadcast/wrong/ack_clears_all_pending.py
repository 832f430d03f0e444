# partition: one acknowledgement clears all pending values, including values added after the message was sent
from node import Node

node = Node()
values = []


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")


unacked = {}


@node.on("broadcast")
def broadcast(message):
    value = message["body"]["message"]
    values.append(value)
    for other in node.ids:
        if other != node.id:
            unacked.setdefault(other, []).append(value)
    node.reply(message, type="broadcast_ok")


def send_pending():
    for other, some in unacked.items():
        if some:
            node.call(other, lambda _, some=some: some.clear(), type="tell", values=some)
    node.after(0.3, send_pending)


@node.on("tell")
def on_values(message):
    for value in message["body"]["values"]:
        if value not in values:
            values.append(value)
    node.reply(message, type="tell_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


node.on_start(send_pending)
node.run()
