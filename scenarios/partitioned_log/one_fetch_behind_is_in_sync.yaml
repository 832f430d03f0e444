# Followers that always have what the leader had at their last fetch stay in sync.
sim: 1
scenario: one_fetch_behind_is_in_sync
about: >-
  Records come so fast that no follower ever has them all. The run is inconclusive because the list
  of those in sync never shrinks.
nodes: {count: 3, run: partitioned_log, settings: {partitions: 1, acks: leader, lag_max: 200ms}}
clients: {count: 8, timeout: 1s}
network: {latency: 10ms..20ms}
workload: {kind: log, rate: 200/s, keys: 1, mix: {send: 100%, poll: 0%}}
time: {run: 1s, recover: 0s}
check:
  - invariant: in-sync-shrank
expect: inconclusive
seeds: 1..10
