# The output is exactly-once from end to end, under any mix of the tolerated faults.
sim: 1
scenario: everything_at_once
about: >-
  The seed selects the kind of checkpoint and the faults: crashes, partitions, pauses, clock faults,
  and message delay, loss and reordering. They affect workers, JobManagers, brokers and controllers.
nodes:
  count: 3
  run: flink
  settings: {checkpoints: [aligned, unaligned], consensus: [raft, paxos]}
clients: {count: 3, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
network: {latency: 1ms..5ms, loss: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, reorder]
    for: 300ms..2s
    timing: triggers
  - {every: 2s..4s, crash: worker.any, for: 100ms}
check:
  - set
  - invariants
expect: pass
seeds: 1..10
