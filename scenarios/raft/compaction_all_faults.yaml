# Raft with frequent log compaction loses no data under any mix of faults.
sim: 1
scenario: compaction_all_faults
about: >-
  Servers take a snapshot every ten entries, under the faults of all_faults. A server that
  falls further behind receives a snapshot in chunks, which may be delayed, duplicated and
  reordered.
nodes: {count: 5, run: raft, settings: {snapshot_every: 10, snapshot_chunk_max: 100}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 5%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
  - {every: 1s..3s, random: [crash], for: 10ms..500ms, max_down: all}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
