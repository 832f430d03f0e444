# Optimistic validation by timestamp is strictly serializable under any mix of faults.
sim: 1
scenario: optimistic_by_time_all_faults
about: >-
  Same faults as all_faults, with `isolation: optimistic_by_time`.
nodes: {count: 1, run: isolation, settings: {isolation: optimistic_by_time}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [crash, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1s
    max_down: all
    timing: triggers
  - {every: 500ms..2s, random: [crash, pause, isolate], among: clients, for: 200ms..3s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..20
