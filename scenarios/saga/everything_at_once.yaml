# Every design completes or compensates all sagas under faults of all machines and the network.
sim: 1
scenario: everything_at_once
nodes:
  ids: [stock, voucher, payment, shipping]
  run: saga
  settings:
    coordination: [orchestration, choreography]
    pivot: [none, 3]
    optional_step: [none, 2]
    semantic_lock: [off, on]
clients: {count: 3}
workload: {kind: counter, rate: 10/s, keys: 2, mix: {read: 20%, add: 80%}}
time: {run: 10s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 200ms..800ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1500ms
    max_down: all
check: [invariants]
expect: pass
seeds: 1..20
