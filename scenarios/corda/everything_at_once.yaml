# The ledger stays consistent and settles under faults of all machines and the network.
sim: 1
scenario: everything_at_once
nodes:
  count: 3
  run: corda
  settings:
    notaries: [1, 2]
    validating: [off, on]
    soft_locks: [on, off]
    time_window: [0s, 300ms]
    consensus: [raft, paxos]
    snapshot_every: [1000, 20]
clients: {count: 3, timeout: 1s}
workload: {kind: bank, rate: 10/s, balance: 20, transfer_max: 10}
time: {run: 10s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..1s
    max_down: all
check: [bank, invariants]
expect: pass
seeds: 1..20
