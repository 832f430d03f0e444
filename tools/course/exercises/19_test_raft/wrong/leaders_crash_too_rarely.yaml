# old terms: each leader has a full second to replicate its log
sim: 1
nodes: {count: 5, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 5, timeout: 1s}
network: {latency: 1ms..10ms, loss: 5%}
workload: {kind: register, rate: 40/s, keys: 1}
time: {run: 10s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 10ms..100ms, max_down: minority}
  - {at: 1s, isolate: leader, for: 1s}
  - {at: 3s, isolate: leader, for: 1s}
  - {at: 5s, isolate: leader, for: 1s}
  - {at: 7s, isolate: leader, for: 1s}
