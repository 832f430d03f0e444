# Paxos stays safe under any mix of the faults that it tolerates.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, pauses,
  clock faults, and message delay, loss, duplication and reordering. The network also loses,
  duplicates and reorders a few messages throughout the run.
nodes: {count: 5, run: paxos}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
