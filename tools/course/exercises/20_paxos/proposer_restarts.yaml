# n1 crashes just as it proposes a value. After the restart it has another value to propose,
# and duplicates of the old promises arrive.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 2, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 10s, recover: 0s}
faults:
  - {at: {sent: accept}, crash: n1, for: 10ms}
steps:
  - {wait: 50ms}
  - {duplicate: 100%, link: n2>n1}
  - {duplicate: 100%, link: n3>n1}
  - {hold: promise, from: n2, nth: all, id: from_2}
  - {hold: promise, from: n3, nth: all, id: from_3}
  - {drop: accept, nth: all, id: accepts}
  - {begin: write x = 1, client: c1, through: n1}
  - {deliver: promise, from: n2, nth: 1}
  - {deliver: promise, from: n3, nth: 1}
  - {wait: 100ms}
  - {hold: prepare, nth: all, id: prepares}
  - {begin: write x = 2, client: c2, through: n1}
  - {wait: 20ms}
  - {end: from_2}
  - {end: from_3}
  - {wait: 20ms}
  - {end: prepares}
  - {end: accepts}
  - {await: c2, result: any}
  - {await: c1, result: any}
  - {perform: read x, client: c1, through: n2, result: any}
check: [linearizable, invariants]
seeds: 1..1
evidence: {operations: optional}  # A correct solution may refuse the reads.
