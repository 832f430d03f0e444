# A former leader does not join the in-sync replicas until its own records are durable.
sim: 1
scenario: former_leader_flushes_before_fetch
about: >-
  n1 appends the second record as leader, but its sync does not complete. It then follows n2, which
  has the record. n2 crashes, and n1 loses power.
nodes:
  count: 2
  run: kafka
  settings: {partitions: 1, replicas: 2, min_insync: 1, flush: always}
clients: {count: 2, timeout: 1s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {stall: n1, id: busy}
  - {begin: send x 2, client: c1, through: n1}
  - {wait: 50ms}
  - {isolate: n1, id: cut}
  - {until: {role: leader, node: n2}}
  - {end: cut}
  - {wait: 1s}
  - {perform: poll x, client: c2, through: n2, result: [[0, 1], [1, 2]]}
  - {crash: n2}
  - {wait: 1s}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {end: busy}
  - {wait: 1s}
  - {perform: send x 3, client: c2, through: n1, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
