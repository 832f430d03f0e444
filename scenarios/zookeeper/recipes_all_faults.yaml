# Write locks stay exclusive and barriers open for all members, despite server and client faults.
sim: 1
scenario: recipes_all_faults
nodes: {count: 5, run: zookeeper, settings: {reads: [local, sync]}}
clients: {count: 6, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: recipes, rate: 20/s}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
  - {every: 1s..3s, random: [pause, crash], among: clients, for: 100ms..2s, max_down: all}
check:
  - invariants
expect: pass
seeds: 1..50
