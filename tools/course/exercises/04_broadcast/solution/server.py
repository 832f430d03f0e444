#!/usr/bin/env python3
from node import Node

node = Node()
values = []  # all values this node has received
unacked = {}  # for each peer: the values it has not acknowledged


def start():
    for other in node.ids:
        if other != node.id:
            unacked[other] = []
    send_pending()


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")  # the suggested topology may be ignored


@node.on("broadcast")
def broadcast(message):
    value = message["body"]["message"]
    if value not in values:
        values.append(value)
        for some in unacked.values():
            some.append(value)
    node.reply(message, type="broadcast_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


@node.on("tell")
def on_values(message):
    for value in message["body"]["values"]:
        if value not in values:
            values.append(value)
    node.reply(message, type="tell_ok")


def send_pending():
    for other, some in unacked.items():
        if some:
            send_values(other, list(some))
    node.after(1, send_pending)


def send_values(other, some):
    def on_ack(_):
        unacked[other] = [value for value in unacked[other] if value not in some]

    node.call(other, on_ack, type="tell", values=some)


node.on_start(start)
node.watch(lambda: {"values": len(values)})  # shown in diagrams
node.run()
