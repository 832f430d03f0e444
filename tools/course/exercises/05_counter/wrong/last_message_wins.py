# duplicates: a delayed old count overwrites a newer count
from node import Node

node = Node()
counts = {}


@node.on("add")
def add(message):
    counts[node.id] = counts.get(node.id, 0) + message["body"]["delta"]
    for other in node.ids:
        if other != node.id:
            node.send(other, type="count", count=counts[node.id])
    node.reply(message, type="add_ok")


@node.on("count")
def count(message):
    counts[message["src"]] = message["body"]["count"]


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=sum(counts.values()))


node.run()
