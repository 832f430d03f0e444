# A rebalance that does not wait for the members assigns one partition to two consumers.
sim: 1
scenario: assign_before_revoke
nodes:
  count: 3
  run: consumer_group
  variant: assign_before_revoke
  settings: {commit: with_output}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
faults:
  - {at: 3s, crash: n1, for: 2s}
check:
  - invariant: one-owner-per-partition
expect: {violation: one-owner-per-partition}
seeds: 1..10
