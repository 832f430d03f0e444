#!/usr/bin/env python3
from node import Node

node = Node()
added = {}  # per node: the sum of its increments
taken = {}  # per node: the sum of its decrements


@node.on("add")
def add(message):
    delta = message["body"]["delta"]
    counts = added if delta > 0 else taken
    counts[node.id] = counts.get(node.id, 0) + abs(delta)
    node.reply(message, type="add_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=sum(added.values()) - sum(taken.values()))


@node.on("merge")
def merge(message):
    merge_max(added, message["body"]["added"])
    merge_max(taken, message["body"]["taken"])


def merge_max(counts, others):
    for name, count in others.items():
        counts[name] = max(counts.get(name, 0), count)


def gossip():
    for other in node.ids:
        if other != node.id:
            node.send(other, type="merge", added=added, taken=taken)
    node.after(0.5, gossip)


node.on_start(gossip)
node.watch(lambda: {"added": added, "taken": taken})  # shown in diagrams
node.run()
