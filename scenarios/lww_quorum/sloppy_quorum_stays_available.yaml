# With a sloppy quorum, one replica and a fallback serve reads and writes.
sim: 1
scenario: sloppy_quorum_stays_available
about: >-
  The replicas of x are n1, n2 and n4. n1 acknowledges a write while it is cut off from the other
  two, and then crashes. The fallback hands the write off.
nodes:
  count: 5
  run: lww_quorum
  settings: {sloppy_quorum: on, anti_entropy: 0s, read_repair: none}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {partition: [[n1, n3, n5], [n2, n4]], id: cut}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: 1}
  - {crash: n1}
  - {end: cut}
  - {wait: 1s}
  - {perform: read x, client: c2, through: n2, result: 1}
check:
  - invariants
  - invariant: sloppy-write
  - invariant: sloppy-read
expect: pass
seeds: 1..5
