# Chain replication keeps acknowledged writes under the same faults as primary-backup replication.
sim: 1
scenario: chain_all_faults
about: >-
  Each server forwards a write to the next, and the head responds to the client when the tail has
  the write. See Raptis, Distributed Systems for Practitioners, section on single-master
  replication.
nodes: {count: 4, run: primary_backup, settings: {shape: chain}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
