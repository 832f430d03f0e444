# release: treats all locks as a single lock
from node import Node

node = Node()
holder = None


@node.on("acquire")
def acquire(message):
    global holder
    if holder:
        return node.error(message, 22, "held by another client")
    holder = message["src"]
    node.reply(message, type="acquire_ok")


@node.on("release")
def release(message):
    global holder
    if holder != message["src"]:
        return node.error(message, 22, "not the holder")
    holder = None
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    node.reply(message, type="write_ok")


node.run()
