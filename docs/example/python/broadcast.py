#!/usr/bin/env python3
"""Broadcasts every value to all nodes, and resends it until each node has acknowledged it."""

from node import Node

node = Node()
values = []  # in order of arrival
known = set()
untold = {}  # for each peer: the values it has not acknowledged


@node.on("topology")
def topology(message):
    node.reply(message, type="topology_ok")  # ignore the topology and send to all nodes


@node.on("broadcast")
def broadcast(message):
    node.reply(message, type="broadcast_ok")
    value = message["body"]["message"]
    store(value)
    for other in node.ids:
        if other != node.id:
            untold.setdefault(other, set()).add(value)
            tell(other, [value])


@node.on("tell")
def told(message):
    for value in message["body"]["values"]:
        store(value)
    node.reply(message, type="tell_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", messages=values)


def store(value):
    if value not in known:
        known.add(value)
        values.append(value)


def tell(other, some):
    node.ask(other, lambda _: untold[other].difference_update(some), type="tell", values=some)


def tell_again():
    for other, some in untold.items():
        if some:
            tell(other, sorted(some))
    node.after(1, tell_again)


node.on_start(tell_again)
node.run()
