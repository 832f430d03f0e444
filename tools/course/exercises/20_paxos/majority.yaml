# Four nodes, and every message is duplicated. Two nodes are not a majority in either phase, but three are.
sim: 1
nodes: {count: 4, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 2, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 12s, recover: 0s}
steps:
  - {wait: 50ms}
  - {duplicate: 100%, links: all}
  - {drop: prepare, to: n3, nth: all, id: prepare_3}
  - {drop: prepare, to: n4, nth: all, id: prepare_4}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {end: prepare_3}
  - {await: c1}
  - {drop: accept, to: n3, nth: all, id: accept_3}
  - {drop: accept, to: n4, nth: all, id: accept_4}
  - {begin: write y = 2, client: c1, through: n1}
  - {wait: 600ms}
  - {end: accept_3}
  - {await: c1}
  - {crash: n1}
  - {end: prepare_4}
  - {end: accept_4}
  - {perform: read x, client: c1, through: n3, result: 1}
  - {perform: read y, client: c1, through: n3, result: 2}
check: [linearizable, invariants]
seeds: 1..1
