"""beanstalk.py HOST: one set, whose elements are jobs. Jobs are numbered from 1, and never deleted."""
import socket
import sys

import line_protocol


def connect():
    server = socket.create_connection((sys.argv[1], 11300)).makefile("rw", newline="\r\n")

    def call(request, *expected):
        print(request, file=server, flush=True)
        response = server.readline().split()
        if not response or response[0] not in expected:
            raise OSError(response)
        return response

    def read(key):
        elements = []
        while call(f"peek {len(elements) + 1}", "FOUND", "NOT_FOUND")[0] == "FOUND":
            elements.append(server.readline().strip())
        return "[" + " ".join(elements) + "]"

    return read, lambda key, value: call(f"put 0 0 60 {len(value)}\n{value}", "INSERTED")


line_protocol.serve(connect)
