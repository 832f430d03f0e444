# One node sums the additions of its two clients.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
workload: {kind: counter, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 1s}
check: [counter, {available: {at_least: 99%}}, {cost: {latency: {max: 900ms}}}]
seeds: 1..2
