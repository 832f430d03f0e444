# Lightweight transactions stay linearizable while the ring changes under all kinds of faults.
sim: 1
scenario: everything_at_once
nodes: {count: 5, run: cassandra, settings: {members: 3, tokens: [1, 16], view: [off, on]}}
clients: {count: 3}
workload:
  kind: register
  rate: 5/s
  operations: 1000
  mix: {read: 40%, write: 25%, cas: 30%, delete: 5%}
time: {run: 15s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
steps:
  - {wait: 1s}
  - {operator: join, node: n4, result: any}
  - {operator: select, digit: 1, using: index, result: any}
  - {operator: decommission, node: n2, result: any}
check: [linearizable, invariants]
expect: pass
seeds: 1..3
