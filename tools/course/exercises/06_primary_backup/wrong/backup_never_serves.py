# failover: the backup waits for an instruction to take over, which never arrives
from node import Node

PRIMARY, BACKUP, WITNESS = "n1", "n2", "n3"

node = Node()
values = {}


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
    if node.id != PRIMARY:
        return node.error(message, 11, "try another node")
    node.reply(message, **execute(message["body"]))


node.run()
