# ABD registers stay linearizable under any mix of the faults that ABD tolerates.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes of a minority that lose unsynced writes, partitions, pauses,
  clock faults, and message delay, loss, duplication and reordering.
nodes: {count: 5, run: abd}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 2%, duplicate: 2%, reorder: 5%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 50%, write: 50%, cas: 0%}}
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
