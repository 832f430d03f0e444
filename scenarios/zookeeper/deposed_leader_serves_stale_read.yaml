# A leader that resumes after another leader was elected serves stale reads.
sim: 1
scenario: deposed_leader_serves_stale_read
about: >-
  The protocol is unmodified: a read contacts only one server. Observed in ZooKeeper 3.8.0 for up to
  half a second.
nodes: {count: 3, run: zookeeper, settings: {reads: local}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: 1}
  - {drop: Vote, from: n2, to: n1, nth: 1}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, client: c1, through: n1}
  - {pause: n3, clocks: freeze, id: suspended}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c1, through: n1}
  - {end: suspended}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
