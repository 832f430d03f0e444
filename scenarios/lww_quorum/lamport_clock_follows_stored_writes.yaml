# A replica advances its Lamport clock past the timestamp of every write that it stores.
sim: 1
scenario: lamport_clock_follows_stored_writes
about: >-
  c2 has read nothing, so only the clock of n2 can order its write after those of c1. Anti-entropy,
  which would also advance that clock, is disabled.
nodes: {count: 3, run: lww_quorum, settings: {order: lamport, w: 3, anti_entropy: 0s}}
clients: {count: 2, timeout: 1s, retries: false}
time: {run: 2s, recover: 1s}
steps:
  - {wait: 100ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: write x = 3, client: c2, through: n2}
  - {perform: read x, client: c1, through: n3, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
