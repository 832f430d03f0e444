"""A grow-only set that uses threads, timers, both clocks and unseeded random numbers."""

import json
import os
import random
import sys
import threading
import time

lock = threading.Lock()
elements = set()


def send(source, destination, body):
    body.update(wall=time.time(), uptime=time.monotonic(), nonce=os.urandom(4).hex())
    with lock:
        print(json.dumps({"src": source, "dest": destination, "body": body}), flush=True)


def gossip(me, nodes):
    while True:
        time.sleep(random.uniform(0.05, 0.15))
        send(me, random.choice(nodes), {"type": "gossip", "elements": list(elements)})


def handle(message):
    body = message["body"]
    if body["type"] == "gossip":
        return elements.update(body["elements"])
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        threading.Thread(target=gossip, args=(body["node_id"], body["node_ids"])).start()
    if body["type"] == "add":
        elements.add(body["element"])
    if body["type"] == "read":
        reply["value"] = list(elements)
    send(message["dest"], message["src"], reply)


for line in sys.stdin:
    threading.Thread(target=handle, args=(json.loads(line),)).start()
