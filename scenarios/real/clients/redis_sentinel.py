"""redis_sentinel.py SENTINEL,...: a set client that asks a sentinel for the master when it connects."""
import socket
import sys


def call(stream, *arguments):
    stream.write(" ".join(arguments).encode() + b"\r\n")
    stream.flush()
    return read_reply(stream)


def read_reply(stream):
    line = stream.readline().decode().strip()
    if not line:
        sys.exit("connection closed")  # The outcome is unknown.
    if line[0] == "*":
        return [read_reply(stream) for _ in range(int(line[1:]))]
    return stream.readline().decode().strip() if line[0] == "$" else line


def connect():
    for sentinel in sys.argv[1].split(","):
        try:
            stream = socket.create_connection((sentinel, 26379), timeout=0.5).makefile("rwb")
            address, port = call(stream, "SENTINEL", "get-master-addr-by-name", "main")
            return socket.create_connection((address, int(port))).makefile("rwb")
        except OSError:
            continue


master = None
for request in sys.stdin:
    operation, key, *value = request.split()
    master = master or connect()
    if operation == "read" and master and call(master, "ROLE")[0] != "master":
        master = None
    reply = master and call(master, "SMEMBERS" if operation == "read" else "SADD", key, *value)
    if isinstance(reply, list):
        print("ok [" + " ".join(reply) + "]", flush=True)
    elif reply and reply[0] == ":":
        print("ok", flush=True)
    else:
        master = None
        print("fail", reply or "no master", flush=True)
