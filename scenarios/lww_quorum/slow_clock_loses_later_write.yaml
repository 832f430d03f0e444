# A write through a node whose clock is behind loses to the write that causally precedes it.
sim: 1
scenario: slow_clock_loses_later_write
about: >-
  c2 reads 1 and writes 2. The clock of n2 is two seconds behind, so the new write gets an older
  timestamp. It is acknowledged and lost. See Raptis, Distributed Systems for Practitioners, on
  last-write-wins and clock skew.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: wall, read_repair: none, anti_entropy: 0s, handoff: 0s}
clients: {count: 3, timeout: 20s, retries: false}
clocks:
  - {node: n2, offset: -2s}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: read x, client: c3, through: n3, result: 1}
check:
  - invariant: causal-order-respected
expect: {violation: causal-order-respected}
seeds: 1..10
