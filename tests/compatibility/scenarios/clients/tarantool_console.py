"""tarantool_console.py HOST: registers in a space, through Tarantool's text console."""
import socket
import sys

import line_protocol

GREETING_BYTES = 128


def connect():
    console = socket.create_connection((sys.argv[1], 3302)).makefile("rw")
    console.read(GREETING_BYTES)

    def evaluate(code):
        print(code, file=console, flush=True)
        _, item, _ = [console.readline() for _ in range(3)]  # A YAML document with a list of one item.
        if not item or "error" in item:
            raise OSError(item)
        return item.removeprefix("- ").strip().replace("null", "")

    return (lambda key: evaluate(f"(box.space.r:get('{key}') or {{}})[2]"),
            lambda key, value: evaluate(f"box.space.r:replace({{'{key}', {value}}})[2]"))


line_protocol.serve(connect)
