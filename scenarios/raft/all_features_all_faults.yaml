# Raft is safe with any combination of features, under all node, disk and network faults.
sim: 1
scenario: all_features_all_faults
about: >-
  The faults include crashes, slow nodes, pauses, message corruption and bandwidth limits. The seed
  selects the settings. Leases are excluded because they do not tolerate these clock faults (see
  leases_tolerate_bounded_drift). See Raptis, Distributed Systems for Practitioners, on failure
  models.
nodes:
  count: 5
  run: raft
  settings:
    snapshot_every: [10, 1000]
    snapshot_chunk_max: 100
    pipeline: [1, 4]
    pre_vote: [off, on]
    check_quorum: [off, on]
    follower_reads: [off, on]
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, crash, pause, clock, slow, loss, duplicate, reorder, stall, write_error]
    for: 300ms..3s
    max_down: minority
    timing: triggers
  - {every: 2s..12s, slow_node: any, by: 100us..5ms, for: 1s}
  - {every: 2s..12s, throttle: 10kB/s, touching: leader, for: 1s}
  - {every: 2s..12s, corrupt: 10%, checksum: true, for: 1s}
  - {every: 2s..12s, crash: any, disk: tear-unsynced, calls: refused, for: 200ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
