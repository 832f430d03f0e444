# no query phase: there is only one client, which knows about every write
sim: 1
nodes: {count: 3, run: abd}
clients: {count: 1, timeout: 1s}
network: {latency: 1ms..50ms}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 20s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [crash], for: 10ms..500ms}
