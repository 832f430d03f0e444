# duplicates: sends deltas, so a duplicated "add 3" adds 6
from node import Node

node = Node()
total = 0


@node.on("add")
def add(message):
    global total
    delta = message["body"]["delta"]
    total += delta
    for other in node.ids:
        if other != node.id:
            node.send(other, type="also", delta=delta)
    node.reply(message, type="add_ok")


@node.on("also")
def also(message):
    global total
    total += message["body"]["delta"]


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


node.run()
