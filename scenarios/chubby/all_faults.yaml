# Cached reads stay linearizable under any mix of replica, client and network faults.
sim: 1
scenario: all_faults
nodes: {count: 3, run: chubby, settings: {consensus: [paxos, raft]}}
clients: {count: 4, timeout: 2s}
workload: {kind: register, rate: 20/s}
time: {run: 10s, recover: 4s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
  - {every: 1s..3s, random: [pause, crash], among: clients, for: 100ms..2s, max_down: all}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..20
