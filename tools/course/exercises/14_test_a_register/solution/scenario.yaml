# Four replicas, so that two are exactly half; a network that delays, drops, duplicates and reorders messages; and crashes.
sim: 1
nodes: {count: 4, run: abd}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..50ms, loss: 5%, duplicate: 10%, reorder: 10%}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 20s, recover: 3s}
faults:
  - {every: 200ms..1s, random: [crash, isolate], for: 10ms..500ms}
seeds: 1..10
