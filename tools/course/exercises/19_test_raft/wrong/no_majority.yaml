# correct: three of the five servers crash before the first request
sim: 1
nodes: {count: 5, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 5s, recover: 0s}
faults:
  - {at: 0s, crash: n1}
  - {at: 0s, crash: n2}
  - {at: 0s, crash: n3}
