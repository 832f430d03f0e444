# A read after a sync waits until the server has all writes that completed earlier.
sim: 1
scenario: sync_waits_for_earlier_writes
about: >-
  Same steps as local_read_is_stale, but the client requests a sync first.
nodes: {count: 3, run: zookeeper, settings: {reads: sync}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: all}
  - {drop: Vote, from: n2, to: n1, nth: all}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {hold: Proposals, to: n2, id: late}
  - {perform: write x = 2, client: c1, through: n1}
  - {begin: read x, client: c2, through: n2}
  - {wait: 50ms}
  - {end: late}
  - {await: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
