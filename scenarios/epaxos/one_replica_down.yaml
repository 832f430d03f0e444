# Four of five replicas are a fast quorum, so no request waits for a timeout.
sim: 1
scenario: one_replica_down
nodes: {count: 5, run: epaxos}
clients: {count: 1}
workload: {rate: 20/s}
time: {run: 1s, recover: 1s}
faults:
  - {at: 0s, isolate: n5}
check: [linearizable, invariants, {cost: {latency: {max: 20ms}}}]
expect: pass
seeds: 1..5
