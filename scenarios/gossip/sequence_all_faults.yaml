# All replicas of a sequence CRDT converge under any mix of faults, with every failure detector.
sim: 1
scenario: sequence_all_faults
nodes: {count: 5, run: gossip, settings: {type: sequence, detector: [swim, timeout, phi]}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: set, rate: 3/s}
time: {run: 10s, recover: 8s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
check:
  - set
  - invariants
expect: pass
seeds: 1..50
