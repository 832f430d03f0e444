# A leader that was deposed during a pause cannot commit a sync, and discovers that it was replaced.
sim: 1
scenario: deposed_leader_cannot_sync
about: >-
  Same steps as sync_without_quorum, with the correct protocol.
nodes: {count: 3, run: zookeeper, settings: {reads: sync}}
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
  - {perform: read x, client: c2, through: n3, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
