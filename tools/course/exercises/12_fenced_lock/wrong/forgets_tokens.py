# new tokens: a restarted server starts again at token 1
from node import Node

node = Node()
holders = {}  # lock -> (client, token)
last_token = 0
seen = {}  # lock -> the highest token seen in a write


@node.on("acquire")
def acquire(message):
    global last_token
    lock = message["body"]["lock"]
    if lock in holders:
        return node.error(message, 22, "held by another client")
    last_token += 1
    grant = holders[lock] = (message["src"], last_token)
    node.after(1, lambda: end_lease(lock, grant))
    node.reply(message, type="acquire_ok", token=last_token)


def end_lease(lock, grant):
    if holders.get(lock) == grant:
        del holders[lock]


@node.on("release")
def release(message):
    lock = message["body"]["lock"]
    if lock not in holders or holders[lock][0] != message["src"]:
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
