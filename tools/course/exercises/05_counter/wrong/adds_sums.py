# many nodes: sends its sum repeatedly, and the receivers add it every time
from node import Node

node = Node()
total = 0


@node.on("add")
def add(message):
    global total
    total += message["body"]["delta"]
    node.reply(message, type="add_ok")


@node.on("merge")
def merge(message):
    global total
    total += message["body"]["total"]


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


def gossip():
    for other in node.ids:
        if other != node.id:
            node.send(other, type="merge", total=total)
    node.after(1, gossip)


node.on_start(gossip)
node.run()
