# The node crashes just as it sends a reply, before it reaches the next line of its program.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 200ms}
workload: {kind: unique-ids, rate: 20/s}
time: {run: 2s, recover: 0s}
check: [unique-ids, {available: {outage_at_most: 1s}}]
faults:
  - {at: {sent: generate_ok, after: 500ms}, kill: n1, for: 20ms}
  - {at: {sent: generate_ok, after: 700ms}, kill: n1, for: 20ms}
