# Dependent and interactive transactions are strictly serializable under any mix of faults.
sim: 1
scenario: reconnaissance_all_faults
about: >-
  Same faults as all_faults, with two partitions of two replicas each and frequent checkpoints.
nodes:
  count: 4
  run: calvin
  settings: {transactions: [dependent, interactive], replicas: 2, checkpoint_every: 5}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
workload: {kind: list-append, rate: 10/s, keys: 4}
time: {run: 10s, recover: 3s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
