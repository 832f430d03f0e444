# one primary: the primary sends no heartbeats, so the backup times out although the primary is alive
from node import Node

PRIMARY, BACKUP, WITNESS = "n1", "n2", "n3"

node = Node()
values = {}
is_primary = False
silence = 0  # ticks since the last message from the primary


def execute(body):
    """Executes a client request and returns the response."""
    key = body["key"]
    if body["type"] == "write":
        values[key] = body["value"]
        return {"type": "write_ok"}
    if key not in values:
        return {"type": "error", "code": 20, "text": "no such key"}
    if body["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if values[key] != body["from"]:
        return {"type": "error", "code": 22, "text": "another value"}
    values[key] = body["to"]
    return {"type": "cas_ok"}


@node.on("read")
@node.on("write")
@node.on("cas")
def serve(message):
    if not is_primary:
        return node.error(message, 11, "try another node")
    node.reply(message, **execute(message["body"]))


def heartbeat():
    global is_primary, silence
    if node.id == PRIMARY:
        is_primary = True
    elif node.id == BACKUP:
        silence += 1
        is_primary = is_primary or silence > 5
    node.after(0.1, heartbeat)


node.on_start(heartbeat)
node.run()
