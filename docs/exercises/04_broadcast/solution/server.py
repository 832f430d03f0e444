#!/usr/bin/env python3
from node import Node

node = Node()
values = []  # all values this node has received
unheard = {}  # for each peer: the values it has not acknowledged


def start():
    for other in node.ids:
        if other != node.id:
            unheard[other] = []
    tell()


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")  # the suggested topology may be ignored


@node.on("broadcast")
def broadcast(message):
    value = message["body"]["message"]
    if value not in values:
        values.append(value)
        for some in unheard.values():
            some.append(value)
    node.reply(message, type="broadcast_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


@node.on("tell")
def told(message):
    for value in message["body"]["values"]:
        if value not in values:
            values.append(value)
    node.reply(message, type="tell_ok")


def tell():
    for other, some in unheard.items():
        if some:
            tell_one(other, list(some))
    node.after(1, tell)


def tell_one(other, some):
    def heard(_):
        unheard[other] = [value for value in unheard[other] if value not in some]

    node.ask(other, heard, type="tell", values=some)


node.on_start(start)
node.run()
