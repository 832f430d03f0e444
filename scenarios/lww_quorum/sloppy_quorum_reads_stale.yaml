# Sloppy quorums need not intersect, although R + W > N.
sim: 1
scenario: sloppy_quorum_reads_stale
about: >-
  The replicas of x are n1, n2 and n4. n1 and a fallback acknowledge a write, and a later read of n2
  and n4 misses it.
nodes:
  count: 5
  run: lww_quorum
  settings: {sloppy_quorum: on}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {partition: [[n1, n3, n5], [n2, n4]], id: cut}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 1}
check:
  - linearizable
  - invariants
expect: {violation: LIN001}
seeds: 1..5
