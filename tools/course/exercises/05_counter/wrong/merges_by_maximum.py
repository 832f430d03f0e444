# decrements: merges by maximum, but the larger count need not be newer once counts can decrease
from node import Node

node = Node()
counts = {}


@node.on("add")
def add(message):
    counts[node.id] = counts.get(node.id, 0) + message["body"]["delta"]
    node.reply(message, type="add_ok")


@node.on("merge")
def merge(message):
    for name, count in message["body"]["counts"].items():
        counts[name] = max(counts.get(name, 0), count)


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=sum(counts.values()))


def gossip():
    for other in node.ids:
        if other != node.id:
            node.send(other, type="merge", counts=counts)
    node.after(1, gossip)


node.on_start(gossip)
node.run()
