"""cache.py memcached|valkey HOST PORT: registers in the text protocol of either server."""
import socket
import sys

import line_protocol

# The request that reads, the response for a missing key, and the request that writes.
PROTOCOLS = {"memcached": ("mg {key} v", "EN", "set {key} 0 0 {size}\n{value}"),
             "valkey": ("GET {key}", "$-1", "SET {key} {value}")}
READ, MISSING, WRITE = PROTOCOLS[sys.argv[1]]


def connect():
    server = socket.create_connection((sys.argv[2], sys.argv[3])).makefile("rw", newline="\r\n")

    def receive():
        line = server.readline().strip()
        if not line or line.startswith("-") or "ERROR" in line:
            raise OSError(line)
        return line

    def call(request):
        print(request, file=server, flush=True)
        return receive()

    def read(key):
        return None if call(READ.format(key=key)) == MISSING else receive()

    return read, lambda key, value: call(WRITE.format(key=key, size=len(value), value=value))


line_protocol.serve(connect)
