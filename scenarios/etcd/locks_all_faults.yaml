# Fenced locks stay safe under any mix of faults.
sim: 1
scenario: locks_all_faults
about: >-
  The seed selects the faults and the consensus algorithm. The history is compacted often, and with
  Raft a member that has fallen behind receives a snapshot.
nodes:
  count: 3
  run: etcd
  settings: {consensus: [raft, paxos], lease_ttl: 500ms, retention: 10, snapshot_every: 50}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: lock, rate: 10/s}
time: {run: 10s, recover: 4s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..2s
    max_down: minority
    timing: triggers
check: [mutex, invariants]
expect: pass
seeds: 1..20
