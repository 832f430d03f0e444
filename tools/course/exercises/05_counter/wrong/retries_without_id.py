# duplicates: retries an addition without an id, so the receiver cannot detect duplicates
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
            send_pending(other, delta)
    node.reply(message, type="add_ok")


def send_pending(other, delta):
    acks = []
    node.call(other, acks.append, type="also", delta=delta)

    def look():
        if not acks:
            send_pending(other, delta)

    node.after(1, look)


@node.on("also")
def also(message):
    global total
    total += message["body"]["delta"]
    node.reply(message, type="also_ok")


@node.on("read")
def read(message):
    node.reply(message, type="read_ok", value=total)


node.run()
