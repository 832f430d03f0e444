# A slow but live leader keeps its leadership and makes the cluster unavailable.
sim: 1
scenario: slow_leader_keeps_leadership
about: >-
  This is a gray failure: the leader's heartbeats still arrive in time, but its responses to clients
  do not. A crashed leader would be replaced in about a second. See Raptis, Distributed Systems for
  Practitioners, on gray failures, slow nodes and overload.
nodes: {count: 3, run: raft, settings: {election_timeout: 1s..2s}}
clients: {count: 8, timeout: 1s}
workload: {kind: register, rate: 10/s}
time: {run: 15s, recover: 3s}
faults:
  - {at: 4s, slow_node: leader, by: 8ms}
check:
  - linearizable
  - available: {outage_at_most: 5s}
expect: {violation: AVL001}
seeds: 1..10
