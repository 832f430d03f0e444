# A client that has seen a change on one server never sees an older state on another server.
sim: 1
scenario: monotonic_reads_across_servers
about: >-
  c2 reads x = 2 from n1 and switches to n2, which has not yet received that write. n2 responds only
  after it has caught up.
nodes: {count: 3, run: zookeeper, settings: {reads: local}}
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
  - {perform: read x, client: c2, through: n1, result: 2}
  - {begin: read x, client: c2, through: n2}
  - {wait: 50ms}
  - {end: late}
  - {await: c2, result: 2}
check:
  - sequential-consistency
  - invariants
  - invariant: client-was-ahead
expect: pass
seeds: 1..10
