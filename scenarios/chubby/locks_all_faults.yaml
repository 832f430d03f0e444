# No stale lock holder modifies a file, whatever the faults and the clock errors.
sim: 1
scenario: locks_all_faults
nodes: {count: 3, run: chubby, settings: {consensus: [paxos, raft]}}
clients: {count: 4, timeout: 2s}
workload: {kind: lock, rate: 20/s}
time: {run: 10s, recover: 4s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, slow, loss, duplicate, reorder, clock]
    for: 300ms..3s
    max_down: all
    timing: triggers
  - {every: 1s..3s, random: [pause, crash, clock], among: clients, for: 100ms..2s, max_down: all}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..20
