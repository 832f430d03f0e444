# Each kind of application stays safe and converges under faults of all machines and the network.
sim: 1
scenario: everything_at_once
nodes:
  count: 3
  run: kubernetes
  settings:
    kind: [stateful_set, stateful_set, replica_set, job]
    consensus: [raft, paxos]
    watch_history: [100, 5]
    retention: [1000, 5]
    node_grace: 1s
    toleration: 200ms
clients: {count: 3, timeout: 2s}
workload: {kind: register, rate: 2/s, mix: {read: 40%, write: 30%, cas: 20%, delete: 10%}}
time: {run: 12s, recover: 3s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..20
