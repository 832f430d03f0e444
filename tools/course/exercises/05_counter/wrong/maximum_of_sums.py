# many nodes: takes the maximum of two sums that cover different additions
from node import Node

node = Node()
total = 0


@node.on("add")
def add(message):
    global total
    total += message["body"]["delta"]
    for other in node.ids:
        if other != node.id:
            node.send(other, type="merge", total=total)
    node.reply(message, type="add_ok")


@node.on("merge")
def merge(message):
    global total
    total = max(total, message["body"]["total"])


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


node.run()
