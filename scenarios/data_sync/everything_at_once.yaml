# The outbox, CDC and event sourcing converge under any mix of the tolerated faults.
sim: 1
scenario: everything_at_once
about: >-
  The seed selects the design, the read path and the faults, which affect every kind of machine.
nodes:
  count: 2
  run: data_sync
  settings:
    sync: [outbox, cdc, event_sourcing]
    reads: [cache, index, search]
    cache: [invalidate, update]
    session_tokens: [on, off]
clients: {count: 3, timeout: 1s}
workload:
  kind: register
  rate: 20/s
  mix: {read: 50%, write: 25%, cas: 15%, delete: 10%}
  final_reads: all
time: {run: 8s, recover: 3s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, kill, stall, pause, clock, slow, hold]
    for: 100ms..1s
    max_down: all
    timing: triggers
check:
  - convergence
  - invariants
expect: pass
seeds: 1..10
