# Three servers and two clients, without faults. The settings are fixed by the exercise and make Raft run fast.
sim: 1
nodes: {count: 3, run: raft, settings: {batch_max: 1, election_timeout: 50ms..100ms, heartbeat: 15ms, rpc_timeout: 20ms}}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 5s}
seeds: 1..30
