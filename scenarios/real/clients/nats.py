"""nats.py ADDRESS [create]: a set client for the JetStream stream `set`, through one NATS server.

An add publishes a message and waits for the acknowledgement. A read fetches every message from the
stream's leader. With `create`, the program creates the stream, with three replicas, and ends.
"""
import binascii
import json
import os
import socket
import sys
import time

address, inbox = sys.argv[1], "inbox." + os.urandom(8).hex()
stream = None
NO_MESSAGE = 10037  # The error code for a gap in the sequence numbers.


def connect():
    link = socket.create_connection((address, 4222)).makefile("rwb")
    link.write(b'CONNECT {"verbose":false,"headers":true,"no_responders":true}\r\n')
    link.write(f"SUB {inbox}.* 1\r\n".encode())
    return link


def call(subject, body=""):
    reply_to = f"{inbox}.{os.urandom(8).hex()}"
    stream.write(f"PUB {subject} {reply_to} {len(body)}\r\n{body}\r\n".encode())
    while True:
        stream.flush()
        kind, *fields = stream.readline().decode().split() or sys.exit("connection closed")
        if kind == "PING":
            stream.write(b"PONG\r\n")
        elif kind in ("MSG", "HMSG"):
            payload = stream.read(int(fields[-1]) + 2)
            if fields[0] == reply_to:
                return json.loads(payload) if kind == "MSG" else {"error": {"no responders": 503}}


def read(key):
    info = call("$JS.API.STREAM.INFO.set")
    if "error" in info or not info["cluster"].get("leader"):
        return f"fail {info.get('error', 'no leader')}"
    elements = []
    for number in range(1, info["state"]["last_seq"] + 1):
        reply = call("$JS.API.STREAM.MSG.GET.set", json.dumps({"seq": number}))
        if "error" in reply and reply["error"].get("err_code") != NO_MESSAGE:
            return f"fail {reply['error']}"
        if "message" in reply and reply["message"]["subject"] == "set." + key:
            elements.append(binascii.a2b_base64(reply["message"]["data"]).decode())
    return f"ok [{' '.join(elements)}] @{info['cluster']['leader']}"


def add(key, value):
    error = call("set." + key, value).get("error")
    if error is None:
        return "ok"
    return "fail no responders" if "no responders" in error else f"unknown {error}"


if "create" in sys.argv[2:]:
    stream = connect()
    configuration = json.dumps({"name": "set", "subjects": ["set.*"], "num_replicas": 3})
    while "error" in call("$JS.API.STREAM.CREATE.set", configuration):
        time.sleep(0.2)
    sys.exit()

for request in sys.stdin:  # Any other error ends the program, which leaves the outcome unknown.
    operation, *arguments = request.split()
    try:
        stream = stream or connect()
    except ConnectionRefusedError:
        print("fail connection refused", flush=True)
        continue
    print((read if operation == "read" else add)(*arguments), flush=True)
