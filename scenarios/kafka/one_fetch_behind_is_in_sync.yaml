# A follower stays in sync if it always reaches the leader's log end as of its previous fetch.
sim: 1
scenario: one_fetch_behind_is_in_sync
about: >-
  Records arrive so fast that no follower ever has all of them. The run is expected to be
  inconclusive, because the in-sync set never shrinks.
nodes: {count: 3, run: kafka, settings: {partitions: 1, acks: leader, lag_max: 300ms}}
clients: {count: 8, timeout: 1s}
network: {latency: 10ms..20ms}
workload: {kind: log, rate: 200/s, keys: 1, mix: {send: 100%, poll: 0%}}
time: {run: 1500ms, recover: 0s}
check:
  - invariant: in-sync-shrank
expect: inconclusive
seeds: 1..10
