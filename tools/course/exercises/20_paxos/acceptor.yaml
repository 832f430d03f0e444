# The operator plays the proposers, and sends a series of requests to one acceptor.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 5}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 5, "value": 70}', response: accepted}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 8}', response: promise}
  # These ballots are below the promise.
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 7, "value": 71}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 6}', response: promise, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 6, "value": 72}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 9}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 9, "value": 73}', response: accepted}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 10}', response: promise}
  # The acceptor misses the prepare of ballot 13, and receives ballot 12 late.
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 1, "ballot": 11}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 1, "ballot": 13, "value": 74}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 1, "ballot": 12, "value": 75}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 1, "ballot": 14}', response: promise}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 15}', response: promise}
check: [invariants]
seeds: 1..1
