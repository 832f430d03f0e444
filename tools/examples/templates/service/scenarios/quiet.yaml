# Without faults, no request is retried, and the store behaves correctly.
sim: 1
nodes: {count: 3, run: keeper}
clients: {count: 3}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 3s, recover: 1s}
check: [linearizable, invariants]
seeds: 1..5
