# With Lamport timestamps, a write is ordered after the value that its client had read.
sim: 1
scenario: lamport_write_follows_read
about: >-
  This fixes the anomaly of slow_clock_loses_later_write. The counter of n1 is well ahead of that of
  n2, which has received no writes from n1. The client sends the timestamp that it has read, and n2
  assigns a greater one. See Raptis, Distributed Systems for Practitioners, on last-write-wins and
  clock skew.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: lamport, read_repair: none, anti_entropy: 0s, handoff: 0s}
clients: {count: 3, timeout: 20s, retries: false}
clocks:
  - {node: n2, offset: -2s}
time: {run: 20s, recover: 1s}
steps:
  - {drop: Keep, from: n1, to: n2, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 2}
  - {perform: write x = 3, client: c2, through: n2}
  - {perform: read x, client: c3, through: n3, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
