# An acceptor crashes just as it sends a promise, and again just as it accepts a proposal.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 3s, recover: 0s}
faults:
  - {at: {sent: promise}, crash: n1, for: 10ms}
  - {at: {sent: accepted}, crash: n1, for: 10ms}
steps:
  - {wait: 50ms}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 5}', response: promise}
  - {wait: 100ms}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 4, "value": 70}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 6}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 6, "value": 71}', response: accepted}
  - {wait: 100ms}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 7}', response: promise}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 1, "ballot": 8}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 1, "ballot": 8, "value": 72}', response: accepted}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 1, "ballot": 10}', response: promise}
  - {crash: n1, for: 10ms}
  - {wait: 100ms}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 1, "ballot": 9, "value": 73}', response: accepted, timeout: 50ms, result: any}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 11}', response: promise}
check: [invariants]
seeds: 1..1
