#!/usr/bin/env python3
from node import Node

LEASE = 1.0  # seconds

node = Node()
leases = {}  # lock -> the request that acquired it; no entry if the lock is free


def read_last_token(lock, then):
    """Calls `then` with the last token that any node granted for `lock`, or 0 if there is none."""

    def read(answer):
        body = answer["body"]
        then(body["value"] if body["type"] == "read_ok" else 0)

    node.call("lin-kv", read, type="read", key=lock)


@node.on("acquire")
def acquire(message):
    lock = message["body"]["lock"]
    if lock in leases:
        return node.error(message, 22, "held by another client")
    leases[lock] = message  # set now: other requests may arrive before lin-kv replies
    node.after(LEASE, lambda: end_lease(lock, message))

    def take_next(last):
        def on_stored(answer):
            if answer["body"]["type"] == "cas_ok":
                node.reply(message, type="acquire_ok", token=last + 1)
            else:
                node.error(message, 11, "concurrent grant")

        change = {"from": last, "to": last + 1, "create_if_not_exists": True}
        node.call("lin-kv", on_stored, type="cas", key=lock, **change)

    read_last_token(lock, take_next)


def end_lease(lock, request):
    if leases.get(lock) is request:  # do not end a later lease
        del leases[lock]


@node.on("release")
def release(message):
    lock = message["body"]["lock"]
    if lock not in leases or leases[lock]["src"] != message["src"]:
        return node.error(message, 22, "not the holder")
    del leases[lock]
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    body = message["body"]

    def compare(last):
        if body["token"] < last:
            node.error(message, 22, "stale fencing token")
        else:
            node.reply(message, type="write_ok")

    read_last_token(body["lock"], compare)


node.watch(lambda: {"holders": {lock: request["src"] for lock, request in leases.items()}})  # shown in diagrams
node.run()
