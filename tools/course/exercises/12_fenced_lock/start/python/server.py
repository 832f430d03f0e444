#!/usr/bin/env python3
from node import Node

node = Node()


@node.on("acquire")
def acquire(message):
    lock = message["body"]["lock"]
    # TODO(1): if another client holds this lock: node.error(message, 22, "held by another client")
    # TODO(2): make the lease expire: node.after(1, function) calls the function after a second
    # TODO(3): give each grant a token greater than the previous token: token=...
    # TODO(4): tokens must keep increasing after a crash, which erases this program's memory
    node.reply(message, type="acquire_ok")


@node.on("release")
def release(message):
    # TODO(1): free the lock for other clients
    node.reply(message, type="release_ok")


@node.on("write")
def write(message):
    # TODO(3): reject a write with a stale token, using error 22
    # TODO(4): reject it after a crash too
    node.reply(message, type="write_ok")


node.run()
