"""zookeeper.py ADDRESS [state | COMMAND ADDRESSES]: a register client for the ZooKeeper server at ADDRESS.

With `state`, the program prints the server's own copy of each register, and ends.

The COMMANDs replace the server by dynamic reconfiguration: `remove` removes it from the ensemble,
`add` adds it as an observer, and `promote` makes it a participant. They may be repeated. ADDRESSES
are those of all servers, in the order of their ids.

The variable BEFORE_READ selects the request that precedes each read: `write` (the default), which
needs a quorum and therefore makes the read linearizable, `sync`, or `nothing`.
"""
import os
import socket
import struct
import sys

CREATE, GET_DATA, SET_DATA, GET_CHILDREN, SYNC, RECONFIG = 1, 4, 5, 8, 9, 16
NO_NODE, BAD_VERSION, NODE_EXISTS = -101, -103, -110
SESSION_TIMEOUT_MS = 30000
NULL = -1  # The length of a null string.
ROLE_AFTER = {"remove": None, "add": "observer", "promote": "participant"}

address, before_read = sys.argv[1], os.environ.get("BEFORE_READ", "write")
stream = None


def encode(*fields):
    """Encodes integers and strings in ZooKeeper's Jute format."""
    return b"".join(struct.pack(">i", field) if isinstance(field, int)
                    else encode(len(field)) + field.encode() for field in fields)


def exchange(link, packet):
    link.write(encode(len(packet)) + packet)
    link.flush()
    if len(size := link.read(4)) < 4:
        raise ConnectionError("connection closed")
    return link.read(int.from_bytes(size, "big"))


def connect(server=address, timeout=None):
    link = socket.create_connection((server, 2181), timeout).makefile("rwb")
    exchange(link, struct.pack(">iqiqi16x", 0, 0, SESSION_TIMEOUT_MS, 0, 16))
    return link


def call(opcode, *fields, expected_error=0):
    """Returns the body of the response, or None after `expected_error`."""
    response = exchange(stream, encode(1, opcode, *fields))
    _, _, error = struct.unpack_from(">iqi", response)
    if error not in (0, expected_error):
        sys.exit(f"error {error}")
    return None if error else response[16:]


def read(path):
    """Returns the value and the version of a znode."""
    if before_read != "nothing":
        call(*{"write": (SET_DATA, "/", "", -1), "sync": (SYNC, path)}[before_read])
    body = call(GET_DATA, path, 0, expected_error=NO_NODE)  # The first byte of 0 means "no watch".
    if body is None:
        return "nil", None
    end = 4 + int.from_bytes(body[:4], "big")
    return body[4:end].decode(), struct.unpack_from(">i", body, end + 32)[0]


def write(path, value):
    open_acl, persistent = (1, 31, "world", "anyone"), 0
    return (call(SET_DATA, path, value, -1, expected_error=NO_NODE)
            or call(CREATE, path, value, *open_acl, persistent, expected_error=NODE_EXISTS)
            or call(SET_DATA, path, value, -1))


def perform(operation, key, *values):
    path = "/" + key
    if operation == "write":
        write(path, values[0])
        return "ok"
    value, version = read(path)
    if operation == "read":
        return "ok " + value
    # Values are unique, so a newer version never has the expected value.
    if value == values[0] and call(SET_DATA, path, values[1], version, expected_error=BAD_VERSION):
        return "ok"
    return "fail"


def reconfigure(role, addresses):
    """Gives the server `role`, or removes it if that is None. The request goes to another server."""
    global stream
    others = [each for each in addresses if each != address]
    stream = connect(others[os.urandom(1)[0] % len(others)], timeout=1)
    server_id = str(addresses.index(address) + 1)
    configuration = dict(line.split("=") for line in read("/zookeeper/config")[0].split())
    entry = configuration.get("server." + server_id)
    if (entry and entry.partition(";")[0].split(":")[3]) == role:
        return
    joining, leaving = (f"server.{server_id}={address}:2888:3888:{role};2181", NULL) if role else (NULL, server_id)
    # The version makes the server reject a delayed request from an earlier attempt.
    version = struct.unpack(">ii", int(configuration["version"], 16).to_bytes(8, "big"))
    call(RECONFIG, joining, leaving, NULL, *version)


if sys.argv[2:] and sys.argv[2] in ROLE_AFTER:
    sys.exit(reconfigure(ROLE_AFTER[sys.argv[2]], sys.argv[3].split(",")))

if "state" in sys.argv[2:]:
    stream, before_read = connect(), "nothing"
    listing, names = call(GET_CHILDREN, "/", 0)[4:], []
    while listing:
        end = 4 + int.from_bytes(listing[:4], "big")
        names, listing = names + [listing[4:end].decode()], listing[end:]
    for name in sorted(names):
        print(name, *read("/" + name))
    sys.exit()

for request in sys.stdin:
    try:
        stream = stream or connect()
    except ConnectionError:
        print("fail no session", flush=True)
        continue
    try:
        print(perform(*request.split()), "@" + address, flush=True)
    except ConnectionError as error:
        sys.exit(str(error))  # The outcome is unknown.
