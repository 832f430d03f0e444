# Records synced by all in-sync replicas survive any mix of faults on a minority of machines.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, pauses,
  clock faults, and message delay, loss, duplication and reordering. The network also loses,
  duplicates and reorders a few messages throughout the run.
nodes:
  count: 5
  run: kafka
  settings: {partitions: 2, min_insync: 2, flush: always}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: log, rate: 10/s, keys: 2}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
check:
  - kafka
  - invariants
expect: pass
seeds: 1..30
