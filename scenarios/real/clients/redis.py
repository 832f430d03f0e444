"""redis.py ADDRESS,...: a set client for a single Redis server or for Redis Cluster.

If the variable REPLICAS is above 0, an add succeeds only when WAIT reports that many replicas.
"""
import os
import socket
import sys

addresses, replicas = sys.argv[1].split(","), int(os.environ.get("REPLICAS", 0))
streams, owners = {}, {}  # By address; by key.


def read_reply(stream):
    line = stream.readline().decode().strip()
    if not line:
        sys.exit("connection closed")
    if line[0] == "*":
        return [read_reply(stream) for _ in range(int(line[1:]))]
    return stream.readline().decode().strip() if line[0] == "$" else line


def call(address, *arguments):
    streams[address].write(" ".join(arguments).encode() + b"\r\n")
    streams[address].flush()
    return read_reply(streams[address])


def perform(operation, key, *value):
    for _ in range(3):
        address = owners.pop(key, None) or addresses[os.urandom(1)[0] % len(addresses)]
        if address not in streams:
            try:
                link = socket.create_connection((address, 6379), timeout=0.5)
            except OSError:
                continue
            link.settimeout(None)
            streams[address] = link.makefile("rwb")
        reply = call(address, "SMEMBERS" if operation == "read" else "SADD", key, *value)
        if isinstance(reply, list):
            return f"ok [{' '.join(reply)}] @{address}"
        if reply.startswith("-MOVED"):
            owners[key] = reply.split()[2].split(":")[0]
            continue
        if reply[0] == "-":
            return "fail " + reply
        owners[key] = address
        if replicas and call(address, "WAIT", str(replicas), "500") != f":{replicas}":
            return "too few replicas"  # The outcome is unknown.
        return "ok @" + address
    return "fail no master"


for request in sys.stdin:  # Any other error ends the program, which leaves the outcome unknown.
    print(perform(*request.split()), flush=True)
