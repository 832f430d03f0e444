"""postgres.py PRIMARY: a list-append client for PostgreSQL, on the table `lists`.

Transactions are serializable and run at the primary. A read-only transaction runs at a random one
of the addresses in the variable READ_AT, if that is set. On a standby, it uses repeatable read,
because standbys offer nothing stronger.
"""
import os
import socket
import struct
import sys

primary = sys.argv[1]
read_at = os.environ.get("READ_AT", primary).split(",")
streams = {}  # By address.


def exchange(stream, kind, body):
    """Sends a message. Returns the first column of all rows, and the fields of an error or None."""
    stream.write(kind + struct.pack(">i", len(body) + 4) + body)
    stream.flush()
    rows, error = [], None
    while len(header := stream.read(5)) == 5:
        body = stream.read(int.from_bytes(header[1:], "big") - 4)
        if header[:1] == b"D":
            rows.append(body[6:].decode())
        elif header[:1] == b"E":
            error = {field[:1]: field[1:] for field in body.decode().split("\0")}
        elif header[:1] == b"Z":
            return rows, error
    raise ConnectionError(error["M"] if error else "connection closed")


def connect(address):
    stream = socket.create_connection((address, 5432)).makefile("rwb")
    exchange(stream, b"", struct.pack(">hh", 3, 0) + b"user\0postgres\0\0")
    return stream


def query(address, text):
    return exchange(streams[address], b"Q", text.encode() + b"\0")


def statements(tokens):
    for function in tokens:
        key = next(tokens)
        if function == "r":
            yield f"select coalesce((select elements from lists where key = '{key}'), '{{}}')"
        else:
            yield (f"insert into lists values ('{key}', array[{next(tokens)}]) on conflict (key) "
                   "do update set elements = lists.elements || excluded.elements")


def perform(address, parts):
    level = "serializable" if address == primary else "repeatable read"
    results = []
    for text in [f"begin isolation level {level}", *parts, "commit"]:
        rows, error = query(address, text)
        if error and not error["C"].startswith("40"):  # Class 40 is "transaction rollback".
            sys.exit(error["M"])
        if error:
            query(address, "rollback")
            return "fail " + error["M"]
        results += rows
    return f"ok {' '.join(results)} @{address}"


for request in sys.stdin:
    parts = list(statements(iter(request.split()[1:])))
    is_read_only = all(part.startswith("select") for part in parts)
    address = read_at[os.urandom(1)[0] % len(read_at)] if is_read_only else primary
    try:
        streams[address] = streams.get(address) or connect(address)
    except ConnectionError as error:
        print("fail", error, flush=True)
        continue
    try:
        print(perform(address, parts), flush=True)
    except ConnectionError as error:
        sys.exit(str(error))  # The outcome is unknown.
