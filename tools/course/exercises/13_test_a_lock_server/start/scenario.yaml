# Two lock servers and three clients, without faults.
sim: 1
nodes: {count: 2, run: lease_lock}
clients: {count: 3, timeout: 1s}
workload: {kind: lock, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
seeds: 1..10
