# Acknowledged appends survive any mix of server, rack, client and network faults, in both modes.
sim: 1
scenario: everything_at_once
nodes:
  - count: 6
    run: gfs
    racks: [a, b, c]
    settings: {mode: [gfs, hdfs], chunk_size: 15, consensus: [raft, paxos]}
  - {run: gfs.master, racks: [a, b, c]}
clients: {count: 3, timeout: 2s}
workload: {kind: set, rate: 10/s, keys: 2}
time: {run: 10s, recover: 7s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, stall, slow, loss, duplicate, reorder]
    for: 300ms..2s
    max_down: all
    timing: triggers
  - {every: 1s..3s, random: [crash, isolate], among: racks, for: 300ms..1s, max_down: all}
  - {every: 1s..3s, random: [pause, crash], among: clients, for: 100ms..2s, max_down: all}
check: [set, invariants]
expect: pass
seeds: 1..10
