# correct: there are no writes, so the runs are inconclusive
sim: 1
nodes: {count: 5, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 5, timeout: 1s}
network: {latency: 1ms..10ms, loss: 5%}
workload: {kind: register, rate: 40/s, keys: 1, mix: {read: 100%, write: 0%, cas: 0%}}
time: {run: 5s}
faults:
  - {every: 200ms..1s, random: [crash, isolate], for: 10ms..500ms}
