# release: any client can release a lock
from node import Node

node = Node()
holders = {}  # lock -> client


@node.on("acquire")
def acquire(message):
    lock = message["body"]["lock"]
    if lock in holders:
        return node.error(message, 22, "held by another client")
    holders[lock] = message["src"]
    node.reply(message, type="acquire_ok")


@node.on("release")
def release(message):
    holders.pop(message["body"]["lock"], None)
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    node.reply(message, type="write_ok")


node.run()
