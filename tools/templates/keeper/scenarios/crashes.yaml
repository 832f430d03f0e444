# Acknowledged writes must survive a node crash.
sim: 1
nodes: {count: 1, run: keeper}
clients: {count: 3, timeout: 100ms}
workload: {kind: register, rate: 50/s, keys: 2}
time: {run: 10s, recover: 1s}
faults:
  - {every: 500ms..2s, random: [crash], lasts: 10ms..100ms, max_down: all}
check: [linearizable]
seeds: 1..100
