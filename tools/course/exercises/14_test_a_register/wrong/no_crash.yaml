# no sync: no replica ever restarts
sim: 1
nodes: {count: 4, run: abd}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..50ms, loss: 5%, duplicate: 10%, reorder: 10%}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 20s, recover: 2s}
