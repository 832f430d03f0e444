#!/usr/bin/env python3
"""Broadcasts every value to all nodes, and resends it until each node has acknowledged it."""

from node import Node

node = Node()
values = []  # in order of arrival
known = set()
unacked = {}  # for each peer: the values it has not acknowledged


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
            unacked.setdefault(other, set()).add(value)
            send_values(other, [value])


@node.on("tell")
def on_values(message):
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


def send_values(other, batch):
    node.call(other, lambda _: unacked[other].difference_update(batch), type="tell", values=batch)


def resend():
    for other, batch in unacked.items():
        if batch:
            send_values(other, sorted(batch))
    node.after(1, resend)


node.on_start(resend)
node.run()
