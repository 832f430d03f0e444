# With Lamport timestamps, replicas converge and respect causal order under any mix of faults.
sim: 1
scenario: lamport_all_faults
about: >-
  Like all_faults, with timestamps instead of siblings. All replicas must break ties between
  concurrent writes with equal timestamps in the same way.
nodes: {count: 5, run: lww_quorum, settings: {order: lamport}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 2%, duplicate: 2%, reorder: 5%}
workload: {kind: register, rate: 10/s, keys: 3, mix: {read: 40%, write: 60%, cas: 0%}}
time: {run: 10s, recover: 8s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
check:
  - invariants
expect: pass
seeds: 1..30
