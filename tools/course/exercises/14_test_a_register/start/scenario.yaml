# Three replicas and one client, without faults.
sim: 1
nodes: {count: 3, run: abd}
clients: {count: 1, timeout: 1s}
workload: {kind: register, operations: 4, keys: 1}
time: {run: 10s, recover: 2s}
seeds: 1..10
