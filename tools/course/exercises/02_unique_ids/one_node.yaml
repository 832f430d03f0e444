# One node generates ids for two clients, without duplicates.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
workload: {kind: unique-ids, rate: 20/s}
time: {run: 2s, recover: 0s}
check: [unique-ids, {available: {at_least: 99%}}, {cost: {latency: {max: 900ms}}}, {goodput: {at_least: 90%}}]
seeds: 1..2
