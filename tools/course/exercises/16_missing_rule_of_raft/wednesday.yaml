# The failure that wednesday.txt shows.
sim: 1
nodes: {count: 3, run: raft, variant: retry_applies_twice}
clients: {count: 5, timeout: 3s}
network: {loss: 15%}
workload: {kind: register, rate: 12/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 20s, recover: 2s}
seeds: 1..1
