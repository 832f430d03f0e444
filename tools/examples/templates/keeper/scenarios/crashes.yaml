# Acknowledged writes must survive a node crash. With few keys, operations often conflict.
sim: 1
nodes: {count: 1, run: keeper}
clients: {count: 3, timeout: 100ms}
workload: {kind: register, rate: 50/s, keys: 2}
time: {run: 10s, recover: 1s}
faults:
  - {every: 200ms..1s, random: [crash], for: 50ms..500ms, max_down: all, timing: triggers}
check: [linearizable, invariants]
seeds: 1..100
