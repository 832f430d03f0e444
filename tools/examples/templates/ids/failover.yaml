# The leaders of one shard and of the registry crash. No id is handed out twice.
sim: 1
nodes: {count: 3, run: ids}
clients: {count: 4}
workload: {kind: unique-ids, rate: 20/s}
time: {run: 3s, recover: 1s}
faults:
  - {at: 1s, crash: shard2.leader, for: 500ms}
  - {at: 2s, crash: registry.leader, for: 500ms}
check: [unique-ids, invariants]
seeds: 1..5
