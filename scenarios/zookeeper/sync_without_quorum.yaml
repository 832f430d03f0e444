# A deposed leader that answers a sync without a quorum serves a stale read.
sim: 1
scenario: sync_without_quorum
about: >-
  The broken variant omits the rule that a sync is committed by a quorum like a transaction.
  ZooKeeper omits it too: the stale read was observed in 3.8.0 with a leader paused for longer than
  syncLimit.
nodes:
  count: 3
  run: zookeeper
  variant: sync_without_quorum
  settings: {reads: sync}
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
