# Two-phase commit stays atomic and serializable under any mix of the faults that it tolerates.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, pauses,
  clock faults, and message delay, loss, duplication and reordering. The network also loses,
  duplicates and reorders a few messages throughout the run.
nodes: {count: 4, run: two_phase_commit}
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
expect: pass
seeds: 1..50
