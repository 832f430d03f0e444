# With local reads, one reader sees a write on one backup, and a later reader misses it on another.
sim: 1
scenario: local_reads_are_not_monotonic
about: >-
  The protocol is unmodified: with `reads: any`, a server returns its local state. PostgreSQL
  with two synchronous standbys behaves the same way: a commit that is waiting for one standby is
  visible on the other.
nodes: {count: 3, run: primary_backup, settings: {reads: any, failure_timeout: 1h}}
clients: {count: 3, timeout: 10s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {hold: Update, to: n3, id: hangs}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {delivered: Held, from: n2, to: n1}}
  - {perform: read x, client: c2, through: n2, result: 2}
  - {perform: read x, client: c3, through: n3, result: 1}
  - {end: hangs}
  - {await: c1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
