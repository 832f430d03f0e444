# A leader that serves reads without a quorum returns values that have been overwritten.
sim: 1
scenario: read_without_quorum
about: >-
  The broken variant omits the rule that a read is confirmed by a quorum. A leader that is
  partitioned away with its clients does not know that another leader exists. See Raptis,
  Distributed Systems for Practitioners, section on Paxos in real life.
nodes: {count: 5, run: paxos, variant: read_without_quorum}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 12/s, keys: 2, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {at: 5s, isolate: leader, for: 4s}
  - {at: 13s, crash: n5, for: 2s}
expect: {violation: LIN001}
seeds: 1..10
