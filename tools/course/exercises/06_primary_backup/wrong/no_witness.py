# split brain: a node serves alone as soon as its peer is silent
from node import Node

PRIMARY, BACKUP, WITNESS = "n1", "n2", "n3"
FAILURE_TIMEOUT = 5  # ticks of silence before the peer is presumed dead

node = Node()
values = {}
version = 0  # of the values; each request increments it
waiting = []  # (version, request, response) for each request the backup has not confirmed
silence = 0  # ticks since the last message from the peer
is_alone = False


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
    global version
    if not is_alone and (node.id != PRIMARY):
        return node.error(message, 11, "try another node")
    answer = execute(message["body"])
    version += 1
    waiting.append((version, message, answer))
    if is_alone:
        reply_up_to(version)
    else:
        send_copy()


def reply_up_to(confirmed):
    while waiting and waiting[0][0] <= confirmed:
        _, message, answer = waiting.pop(0)
        node.reply(message, **answer)


def send_copy():
    # Send a list of pairs: the keys are numbers, and a JSON object would turn them into strings.
    node.send(BACKUP, type="copy", version=version, values=list(values.items()))


@node.on("copy")
def copy(message):
    global values, version, silence
    if is_alone:
        return  # the sender was replaced; an acknowledgement would let it keep serving
    silence = 0
    body = message["body"]
    if body["version"] > version:  # copies may be reordered
        version, values = body["version"], dict(body["values"])
    node.send(PRIMARY, type="copied", version=body["version"])


@node.on("copied")
def copied(message):
    global silence
    silence = 0
    reply_up_to(message["body"]["version"])


def heartbeat():
    global silence
    if node.id == WITNESS or is_alone:
        return
    if node.id == PRIMARY:
        send_copy()  # doubles as a heartbeat, so it is sent even without changes
    silence += 1
    if silence > FAILURE_TIMEOUT:
        become_alone()
        return
    node.after(0.1, heartbeat)


def become_alone():
    global is_alone
    is_alone = True
    reply_up_to(version)


node.on_start(heartbeat)
node.run()
