# No stale lock holder modifies a file, under any mix of server, client and network faults.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: server crashes that lose unsynced writes, client pauses longer than a
  lease, partitions, clock faults, and message delay, loss, duplication and reordering.
nodes: {count: 2, run: lease_lock, settings: {lease: 300ms}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 2%, duplicate: 2%, reorder: 5%}
workload: {kind: lock, rate: 20/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
  - every: 500ms..2s
    random: [pause, clock]
    among: clients
    for: 100ms..2s
    max_down: all
    timing: triggers
check:
  - mutex
  - invariants
expect: pass
seeds: 1..50
