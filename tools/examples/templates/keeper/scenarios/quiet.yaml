# Without faults, the register behaves correctly.
sim: 1
nodes: {count: 1, run: keeper}
clients: {count: 3, timeout: 100ms}
workload: {kind: register, rate: 50/s, keys: 2}
time: {run: 10s, recover: 1s}
check: [linearizable, invariants]
seeds: 1..20
