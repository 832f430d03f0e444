# n1 replicates an entry from an old term to n2. n3 has an entry from a later term and becomes the next leader.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 2, timeout: 5s}
network: {fifo: true}
workload: {kind: register, operations: 0}
time: {run: 8s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: write z = 1, client: c2, through: n1}
  - {wait: 10ms}
  - {isolate: n1, id: cut}
  - {begin: write x = 1, client: c1, through: n1}
  - {pause: n2, clocks: freeze, id: n2_sleeps_again}
  - {wait: 320ms}
  - {end: n2_sleeps_again}
  - {wait: 100ms}
  - {isolate: n3, id: cut_too}
  - {begin: write y = 3, client: c2, through: n3}
  - {end: cut}
  - {wait: 1500ms}
  - {isolate: n1, id: cut_again}
  - {end: cut_too}
  - {wait: 1500ms}
  - {await: c2, result: any}
  - {begin: read x, client: c2, through: n3}
  - {await: c2, result: any}
  - {await: c1, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
