# any candidate: some messages are lost, but the first leader is never replaced
sim: 1
nodes: {count: 3, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 5, timeout: 3s}
network: {loss: 2%}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s}
