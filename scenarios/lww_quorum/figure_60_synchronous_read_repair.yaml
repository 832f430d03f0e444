# With synchronous read repair, a value that one read returns is also seen by the next read.
sim: 1
scenario: figure_60_synchronous_read_repair
about: >-
  This fixes the anomaly of figure_60_non_monotonic_reads. The first read returns only after the
  lagging replica has the new value, so any two replicas include one that has it. This corresponds
  to the write-back phase of ABD. See Raptis, Distributed Systems for Practitioners, figure 60.
nodes:
  count: 3
  run: lww_quorum
  settings: {read_repair: before, anti_entropy: 0s, handoff: 0s, rpc_timeout: 10s}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {hold: Keep, from: n1, id: under_way}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {held: Keep, nth: 2}}
  - {hold: Fetched, from: n3, to: n1}
  - {begin: read x, client: c2, through: n1}
  - {deliver: Keep, from: n1, to: n2, nth: 2}
  - {await: c2, result: 2}
  - {hold: Fetched, from: n1, to: n2}
  - {perform: read x, client: c3, through: n2, result: 2}
  - {end: under_way}
  - {await: c1}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
