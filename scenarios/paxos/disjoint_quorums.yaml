# If the phase 1 quorum is too small by one, a new leader can miss a chosen value.
sim: 1
scenario: disjoint_quorums
about: >-
  The broken variant omits the rule that every phase 1 quorum intersects every phase 2 quorum.
  Quorums of two and three out of five servers need not intersect.
nodes: {count: 5, run: paxos, variant: disjoint_quorums}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 8s, recover: 1s}
faults:
  - {at: 2s, partition: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4, c5]], for: 3s}
check:
  - invariant: chosen-value-is-stable
expect: {violation: chosen-value-is-stable}
seeds: 1..20
