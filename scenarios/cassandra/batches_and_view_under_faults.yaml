# Logged batches stay atomic, and the view converges, under all kinds of faults.
sim: 1
scenario: batches_and_view_under_faults
nodes: {count: 5, run: cassandra, settings: {read: quorum, write: [one, quorum], view: on}}
clients: {count: 3}
workload: {kind: rw-register, rate: 3/s, keys: 10}
time: {run: 8s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
check: [invariants]
expect: pass
seeds: 1..2
