# Servers crash and restart faster than entries are replicated, and the current leader is isolated repeatedly while clients read.
sim: 1
nodes: {count: 5, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 10, timeout: 200ms}
network: {latency: 2ms..10ms, loss: 5%}
workload: {kind: register, rate: 60/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 8s}
faults:
  - {every: 20ms..150ms, random: [isolate, partition, crash], for: 30ms..300ms, max_down: minority}
  - {at: 600ms, isolate: leader, for: 600ms}
  - {at: 1300ms, isolate: leader, for: 600ms}
  - {at: 2000ms, isolate: leader, for: 600ms}
  - {at: 2700ms, isolate: leader, for: 600ms}
  - {at: 3400ms, isolate: leader, for: 700ms}
  - {at: 4300ms, isolate: leader, for: 700ms}
  - {at: 5200ms, isolate: leader, for: 700ms}
  - {at: 6100ms, isolate: leader, for: 700ms}
  - {at: 7000ms, isolate: leader, for: 700ms}
seeds: 1..30
