# Five replicas suffer crashes, pauses, and clock and network faults.
sim: 1
scenario: all_faults
nodes: {count: 5, run: epaxos}
clients: {count: 5}
workload: {kind: register, rate: 10/s, mix: {read: 40%, write: 30%, cas: 20%, delete: 10%}}
time: {run: 10s, recover: 4s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1s
    max_down: all
check: [linearizable, invariants]
expect: pass
seeds: 1..20
