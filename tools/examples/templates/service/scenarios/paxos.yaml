# The same faults as in all_faults.yaml. One setting replaces Raft with Multi-Paxos.
sim: 1
nodes: {count: 3, run: keeper, settings: {consensus: paxos}}
clients: {count: 3}
workload: {kind: register, rate: 20/s, keys: 2, values: text}
time: {run: 5s, recover: 2s}
faults:
  - every: 200ms..600ms
    random: [crash, pause, partition, isolate, one_way, loss, duplicate, reorder, slow, stall, clock]
    for: 200ms..1s
    timing: triggers  # at messages, failpoints and role changes
check: [linearizable, invariants]
seeds: 1..20
