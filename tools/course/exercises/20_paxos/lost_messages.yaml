# Each kind of message is lost for a while. In the end, n1 must notice that its own value was chosen.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 2, timeout: 6s}
workload: {kind: write-once, operations: 0}
time: {run: 16s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: prepare, nth: all, id: prepares}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 600ms}
  - {end: prepares}
  - {await: c1}
  - {drop: accept, nth: all, id: accepts}
  - {begin: write y = 2, client: c1, through: n1}
  - {wait: 600ms}
  - {end: accepts}
  - {await: c1}
  - {drop: accepted, nth: all, id: votes}
  - {begin: write z = 3, client: c1, through: n1}
  - {wait: 600ms}
  - {end: votes}
  - {await: c1}
  # Here n1 never learns the outcome.
  - {drop: accepted, to: n1, nth: all}
  - {perform: write k4 = 4, client: c1, through: n1, result: any}
  - {perform: read k4, client: c2, through: n2, result: 4}
check: [linearizable, invariants]
seeds: 1..1
