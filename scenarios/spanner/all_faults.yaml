# Replicated shards are strictly serializable under crashes and network faults.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults, which also hit the time masters: crashes that lose unsynced writes,
  partitions of every shape, and message delay, loss, duplication and reordering. Each run draws
  the consensus algorithm. The clocks are wrong, but within their bounds.
nodes: {count: 4, run: spanner, settings: {consensus: [paxos, raft]}}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, drift: 5000ppm}
  - {node: n2, drift: -5000ppm}
  - {node: time_master1, offset: 900us}
  - {node: time_master2, offset: -900us}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..20
