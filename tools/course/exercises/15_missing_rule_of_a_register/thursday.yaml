# The failure that thursday.txt shows.
sim: 1
nodes: {count: 3, run: abd, variant: older_replaces_newer}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..20ms, reorder: 20%}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
seeds: 1..1
