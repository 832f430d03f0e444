# Raft with all its extensions enabled stays safe under all the faults that it tolerates.
sim: 1
scenario: all_extensions
about: >-
  Snapshots, pipelining, pre-vote, check-quorum and follower reads are enabled, under the faults of
  all_faults. Leadership is also transferred during the run.
nodes:
  count: 5
  run: raft
  settings:
    {snapshot_every: 10, snapshot_chunk_max: 100, pipeline: 4, pre_vote: on, check_quorum: on,
     follower_reads: on}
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
