# With the log on disk, the store stays linearizable under any number of crashes and network faults.
sim: 1
scenario: all_faults
nodes: {count: 5, run: viewstamped, settings: {checkpoint_every: [2, 16, 1000]}}
clients: {count: 3}
workload: {kind: register, rate: 30/s}
time: {run: 10s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 100ms..700ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1s
    max_down: all
check: [linearizable, invariants, progress]
expect: pass
seeds: 1..50
