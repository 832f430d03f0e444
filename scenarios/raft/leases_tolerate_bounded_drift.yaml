# Lease reads are never stale while clock drift stays within the configured bound.
sim: 1
scenario: leases_tolerate_bounded_drift
about: >-
  Two clocks drift at the maximum allowed rate, one fast and one slow. Leaders are isolated, paused
  and crashed, and clients read from any server that believes it has a lease.
nodes:
  count: 5
  run: raft
  settings: {leases: on, drift_max: 100000, check_quorum: on, pre_vote: on, snapshot_every: 50}
clients: {count: 5, timeout: 1s}
clocks:
  - {node: n1, drift: -100000ppm}
  - {node: n2, drift: 100000ppm}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 20/s, keys: 2, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 12s, recover: 2s}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, slow, loss, duplicate, reorder]
    for: 100ms..2s
    max_down: minority
  - {at: 2s, pause: leader, for: 600ms}
  - {at: 5s, pause: leader, for: 1s}
  - {at: 8s, isolate: leader, for: 1s}
  - {at: 10s, pause: leader, for: 400ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
