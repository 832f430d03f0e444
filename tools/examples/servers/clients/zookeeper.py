#!/usr/bin/env python3
"""zookeeper.py PORT [sync]: a register client for the ZooKeeper server on PORT, using kazoo.

With `sync`, the client calls sync before each read so that the server catches up with the leader.
"""
import logging
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError, NoNodeError

logging.disable()
port, syncs = sys.argv[1], "sync" in sys.argv[2:]
link = KazooClient("127.0.0.1:" + port, timeout=4)
link.start(60)


def read(path):
    try:
        if syncs:
            link.sync(path)
        return link.get(path)[0].decode()
    except NoNodeError:
        return "nil"


def write(path, value):
    try:
        link.set(path, value.encode())
    except NoNodeError:
        try:
            link.create(path, value.encode())
        except NodeExistsError:
            link.set(path, value.encode())


for line in sys.stdin:  # any other error ends the program, which leaves the outcome unknown
    operation, key, *value = line.split()
    print("ok", write("/" + key, *value) or "" if value else read("/" + key), "@" + port, flush=True)
