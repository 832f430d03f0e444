# Checkpoints and one-phase commits preserve atomicity under any mix of faults.
sim: 1
scenario: extensions_all_faults
about: >-
  The faults are those of all_faults. The log would soon be full without checkpoints.
nodes:
  count: 4
  run: two_phase_commit
  settings: {checkpoint_interval: 100ms, one_phase: on, log_max: 30}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s..60s}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
  - {every: 100ms..800ms, random: [crash], for: 5ms..300ms, max_down: all}
check:
  - strict-serializable
  - invariants
  - invariant: one-phase-commit
  - invariant: recovered-from-checkpoint
expect: pass
seeds: 1..20
