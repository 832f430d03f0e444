# The operator leaves unfinished proposals at three of five nodes, and the other two are down.
# The promises reach n1 in the order n1, n2, n3.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 12s, recover: 0s}
steps:
  - {crash: n4}
  - {crash: n5}
  - {wait: 50ms}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 1}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 1, "value": 30}', response: accepted}
  - {operator: request, to: n2, body: '{"type": "prepare", "key": 0, "ballot": 1}', response: promise}
  - {operator: request, to: n2, body: '{"type": "accept", "key": 0, "ballot": 1, "value": 30}', response: accepted}
  - {operator: request, to: n3, body: '{"type": "prepare", "key": 0, "ballot": 2}', response: promise}
  - {operator: request, to: n3, body: '{"type": "accept", "key": 0, "ballot": 2, "value": 10}', response: accepted}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 1, "ballot": 2}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 1, "ballot": 2, "value": 40}', response: accepted}
  - {operator: request, to: n3, body: '{"type": "prepare", "key": 1, "ballot": 1}', response: promise}
  - {operator: request, to: n3, body: '{"type": "accept", "key": 1, "ballot": 1, "value": 20}', response: accepted}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 2, "ballot": 1}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 2, "ballot": 1, "value": 50}', response: accepted}
  - {operator: request, to: n2, body: '{"type": "prepare", "key": 2, "ballot": 2}', response: promise}
  - {operator: request, to: n2, body: '{"type": "accept", "key": 2, "ballot": 2, "value": 60}', response: accepted}
  # n1 has promised more than n2, but has accepted less.
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 2, "ballot": 3}', response: promise}
  - {slow: 5ms, link: n2>n1}
  - {slow: 10ms, link: n3>n1}
  - {perform: write x = 1, client: c1, through: n1, result: fail}
  - {perform: read x, client: c1, through: n1, result: 10}
  - {perform: read y, client: c1, through: n1, result: 40}
  - {perform: read z, client: c1, through: n1, result: 60}
check: [invariants]
seeds: 1..1
