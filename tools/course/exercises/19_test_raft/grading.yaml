# The protocol and the checks that are combined with the student's scenario.
sim: 1
nodes: {count: 3, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
workload: {kind: register}
check:
  - linearizable
  - invariants
seeds: 1..30
limits: {events: 1000000}
