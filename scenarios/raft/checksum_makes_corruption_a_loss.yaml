# A checksum turns message corruption into message loss, which Raft tolerates.
sim: 1
scenario: checksum_makes_corruption_a_loss
about: >-
  The network corrupts 5% of the messages. See Raptis, Distributed Systems for Practitioners,
  section on dealing with failure.
nodes: {count: 3, run: raft}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {at: 1s, corrupt: 5%, checksum: true}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
