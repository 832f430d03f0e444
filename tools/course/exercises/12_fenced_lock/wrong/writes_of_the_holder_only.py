# late holder: checks writes against the lock holder, which the separate file server does not know
from node import Node

node = Node()
holders = {}  # lock -> the request that acquired it


@node.on("acquire")
def acquire(message):
    lock = message["body"]["lock"]
    if lock in holders:
        return node.error(message, 22, "held by another client")
    holders[lock] = message
    node.after(1, lambda: end_lease(lock, message))
    node.reply(message, type="acquire_ok")


def end_lease(lock, request):
    if holders.get(lock) is request:
        del holders[lock]


@node.on("release")
def release(message):
    lock = message["body"]["lock"]
    if lock not in holders or holders[lock]["src"] != message["src"]:
        return node.error(message, 22, "not the holder")
    del holders[lock]
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    holder = holders.get(message["body"]["lock"])
    if not holder or holder["src"] != message["src"]:
        return node.error(message, 22, "not the holder")
    node.reply(message, type="write_ok")


node.run()
