# given back: treats all locks as a single lock
from node import Node

node = Node()
holder = None


@node.on("acquire")
def acquire(message):
    global holder
    if holder:
        return node.error(message, 22, "somebody else has it")
    holder = message["src"]
    node.reply(message, type="acquire_ok")


@node.on("release")
def release(message):
    global holder
    if holder != message["src"]:
        return node.error(message, 22, "you do not have it")
    holder = None
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    node.reply(message, type="write_ok")


node.run()
