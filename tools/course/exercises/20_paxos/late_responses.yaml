# Responses to an abandoned ballot arrive during a later ballot, in both phases.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 10s, recover: 0s}
steps:
  - {wait: 50ms}
  - {hold: promise, to: n1, nth: all, id: promises}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 20ms}
  - {drop: prepare, nth: all, id: prepares}
  - {wait: 600ms}
  - {end: promises}
  - {wait: 20ms}
  - {end: prepares}
  - {await: c1}
  # n1 and n2 accept one ballot, and n1 and n3 accept a later one. Neither is a majority.
  - {drop: accept, to: n3, nth: all, id: to_3}
  - {drop: accept, to: n4, nth: all, id: to_4}
  - {drop: accept, to: n5, nth: all, id: to_5}
  - {hold: accepted, from: n2, nth: all, id: vote}
  - {begin: write y = 2, client: c1, through: n1}
  - {until: {held: accepted, from: n2}}
  - {wait: 10ms}
  - {drop: accept, to: n2, nth: all, id: to_2}
  - {end: to_3}
  - {until: {delivered: accepted, from: n3}}
  - {end: vote}
  - {wait: 20ms}
  - {end: to_2}
  - {end: to_4}
  - {end: to_5}
  - {await: c1}
  # A promise that reports a value arrives after n1 has proposed another one.
  - {operator: request, to: n5, body: '{"type": "prepare", "key": 2, "ballot": 1}', response: promise}
  - {operator: request, to: n5, body: '{"type": "accept", "key": 2, "ballot": 1, "value": 9}', response: accepted}
  - {hold: promise, from: n5, nth: all, id: last}
  - {hold: accepted, to: n1, nth: all, id: votes}
  - {begin: write z = 3, client: c1, through: n1}
  - {wait: 20ms}
  - {end: last}
  - {wait: 20ms}
  - {end: votes}
  - {await: c1, result: any}
check: [invariants]
seeds: 1..1
