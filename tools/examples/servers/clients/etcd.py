#!/usr/bin/env python3
"""etcd.py PORT [local]: a register client for the etcd member on PORT.

With `local`, the member serves reads from its local state (etcd's "serializable" reads).
"""
import base64
import http.client
import json
import sys

port, local = sys.argv[1], "local" in sys.argv[2:]
link = http.client.HTTPConnection("127.0.0.1", int(port))


def call(path, **request):
    link.request("POST", "/v3/kv/" + path, json.dumps(request))
    answer = link.getresponse()
    text = answer.read().decode()
    return json.loads(text) if answer.status == 200 else sys.exit(text)


def encoded(text):
    return base64.b64encode(text.encode()).decode()


for line in sys.stdin:
    operation, key, *value = line.split()
    if operation == "write":
        call("put", key=encoded(key), value=encoded(value[0]))
        print("ok @" + port, flush=True)
    else:
        found = call("range", key=encoded(key), serializable=local).get("kvs")
        print("ok", base64.b64decode(found[0]["value"]).decode() if found else "nil", "@" + port,
              flush=True)
