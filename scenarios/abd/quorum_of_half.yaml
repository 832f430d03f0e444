# Quorums of half the replicas need not intersect, so a read can miss an acknowledged write.
sim: 1
scenario: quorum_of_half
about: >-
  The broken variant omits the rule that a quorum is a majority. Four replicas are partitioned into
  two halves, and each half serves its own clients. The misprinted condition Vr + Vw > V/2 would
  allow this. See Raptis, Distributed Systems for Practitioners, section on quorums.
nodes: {count: 4, run: abd, variant: quorum_of_half}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 1s, partition: [[n1, n2, c1, c2], [n3, n4, c3, c4]], for: 2s}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..20
