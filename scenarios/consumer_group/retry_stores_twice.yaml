# If the broker ignores sequence numbers, output is stored twice when its acknowledgment is lost.
sim: 1
scenario: retry_stores_twice
nodes: {count: 3, run: consumer_group, variant: retry_stores_twice, settings: {commit: with_output}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
faults:
  - {at: 3s, drop: Produced, to: n1}
check:
  - invariant: at-most-once
expect: {violation: at-most-once}
seeds: 1..10
