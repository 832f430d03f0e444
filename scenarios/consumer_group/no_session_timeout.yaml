# A group that does not expel a crashed member never completes its next rebalance.
sim: 1
scenario: no_session_timeout
nodes: {count: 3, run: consumer_group, variant: no_session_timeout, settings: {commit: with_output}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 12s}
faults:
  - {at: 3s, crash: n1, for: 2s}
check:
  - invariant: group-catches-up
expect: {violation: group-catches-up}
seeds: 1..10
