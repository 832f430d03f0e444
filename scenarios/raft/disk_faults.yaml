# Stalled disks, full disks and torn writes delay Raft but lose no acknowledged data.
sim: 1
scenario: disk_faults
about: >-
  A minority of disks temporarily stall syncs, or reject writes, which stops their servers. Other
  servers lose power, and only some sectors of their unsynced writes survive.
nodes: {count: 5, run: raft, settings: {snapshot_every: 20}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [stall, write_error, crash], for: 50ms..1s, timing: triggers}
  - {at: 4s, crash: leader, disk: tear-unsynced, for: 100ms}
  - {at: 7s, crash: leader, disk: tear-unsynced, for: 100ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
