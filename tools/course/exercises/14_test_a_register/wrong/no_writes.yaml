# correct: there are no writes, so the runs are inconclusive
sim: 1
nodes: {count: 3, run: abd}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..50ms}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 100%, write: 0%, cas: 0%, delete: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [crash, isolate], for: 10ms..500ms}
