# Calvin is strictly serializable under any mix of faults, because all nodes follow one log.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, pauses,
  clock faults, and message delay, loss, duplication and reordering. They affect both schedulers
  and sequencers, and the seed also selects the consensus algorithm.
nodes: {count: 3, run: calvin, settings: {consensus: [raft, paxos]}}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..30
