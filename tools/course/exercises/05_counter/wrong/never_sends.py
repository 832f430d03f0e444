# many nodes: each node knows only the values from its own client
from node import Node

node = Node()
total = 0


@node.on("add")
def add(message):
    global total
    total += message["body"]["delta"]
    node.reply(message, type="add_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


node.run()
