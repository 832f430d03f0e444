# A consumer that starts at the end of a partition skips records added while it was unassigned.
sim: 1
scenario: start_at_log_end
nodes: {count: 3, run: consumer_group, variant: start_at_log_end, settings: {commit: with_output}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
faults:
  - {at: 3s, crash: n1, for: 2s}
check:
  - invariant: at-least-once
expect: {violation: at-least-once}
seeds: 1..10
