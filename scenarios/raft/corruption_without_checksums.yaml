# Without checksums, one flipped bit makes Raft return a value that was never written.
sim: 1
scenario: corruption_without_checksums
about: >-
  Raft does not claim to tolerate corrupted messages. See Raptis, Distributed Systems for
  Practitioners, section on dealing with failure.
nodes: {count: 3, run: raft}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {at: 1s, corrupt: 1%, checksum: false, field: value}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
