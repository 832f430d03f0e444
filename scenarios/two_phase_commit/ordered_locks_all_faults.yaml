# Acquiring locks in key order prevents deadlocks under any mix of faults.
sim: 1
scenario: ordered_locks_all_faults
about: >-
  Like all_faults, with more transactions on fewer keys to raise contention. There is no
  deadlock detection. See Raptis, Distributed Systems for Practitioners, section on two-phase
  locking.
nodes: {count: 4, run: two_phase_commit, settings: {deadlocks: ordered}}
clients: {count: 6, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
workload: {kind: list-append, rate: 30/s, keys: 3}
time: {run: 10s, recover: 3s..60s}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
  - {every: 100ms..800ms, random: [crash], for: 5ms..300ms, max_down: all}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..30
