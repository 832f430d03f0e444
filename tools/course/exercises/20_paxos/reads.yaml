# A read finds a value that only one node has accepted. Later, a read arrives while an older read is in progress.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 2, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 12s, recover: 0s}
steps:
  - {wait: 50ms}
  - {operator: request, to: n1, body: '{"type": "prepare", "key": 0, "ballot": 1}', response: promise}
  - {operator: request, to: n1, body: '{"type": "accept", "key": 0, "ballot": 1, "value": 7}', response: accepted}
  - {isolate: n3, id: cut_3}
  - {perform: read x, client: c1, through: n2, result: 7}
  - {end: cut_3}
  - {isolate: n1, id: cut_1}
  - {perform: read x, client: c1, through: n3, result: 7}
  - {end: cut_1}
  # The promises for the first read of y report no value. They are out of date when the second read begins.
  - {hold: promise, to: n1, nth: all, id: old}
  - {begin: read y, client: c1, through: n1}
  - {wait: 10ms}
  - {perform: write y = 2, client: c2, through: n2}
  - {begin: read y, client: c2, through: n1}
  - {wait: 10ms}
  - {end: old}
  - {await: c2, result: 2}
  - {await: c1, result: any}
check: [invariants]
seeds: 1..1
