# Two hints on one fallback are only one copy of a write.
sim: 1
scenario: fallback_counts_twice
about: >-
  The broken variant omits the rule that each silent replica is replaced by a different fallback.
  The replicas of x are n1, n2 and n4.
nodes:
  count: 5
  run: lww_quorum
  variant: fallback_counts_twice
  settings: {sloppy_quorum: on, w: 3}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {partition: [[n1, n3, n5], [n2, n4]], id: cut}
  - {perform: write x = 1, client: c1, through: n1}
check:
  - invariant: write-quorum-reached
expect: {violation: write-quorum-reached}
seeds: 1..5
