# Committing the last processed offset instead of the next one repeats a record after a rebalance.
sim: 1
scenario: commit_last_offset
nodes: {count: 3, run: consumer_group, variant: commit_last_offset, settings: {commit: with_output}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
faults:
  - {at: 3s, crash: n1, for: 2s}
check:
  - invariant: at-most-once
expect: {violation: at-most-once}
seeds: 1..10
