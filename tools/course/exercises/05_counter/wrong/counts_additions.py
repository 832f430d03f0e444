# one node: counts the additions instead of summing them
from node import Node

node = Node()
total = 0


@node.on("add")
def add(message):
    global total
    total += 1
    node.reply(message, type="add_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


node.run()
