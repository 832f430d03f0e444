# old fence: keeps granted tokens in lin-kv, but the file's highest seen token only in memory
from node import Node

node = Node()
holders = {}  # lock -> the request that acquired it
seen = {}  # lock -> the highest token seen in a write


@node.on("acquire")
def acquire(message):
    lock = message["body"]["lock"]
    if lock in holders:
        return node.error(message, 22, "held by another client")
    holders[lock] = message
    node.after(1, lambda: end_lease(lock, message))

    def give(answer):
        token = answer["body"].get("value", 0) + 1
        on_stored = lambda _: node.reply(message, type="acquire_ok", token=token)
        node.call("lin-kv", on_stored, type="write", key=lock, value=token)

    node.call("lin-kv", give, type="read", key=lock)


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
    lock, token = message["body"]["lock"], message["body"]["token"]
    if token < seen.get(lock, 0):
        return node.error(message, 22, "stale fencing token")
    seen[lock] = token
    node.reply(message, type="write_ok")


node.run()
