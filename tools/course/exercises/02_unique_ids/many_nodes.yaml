# Three nodes, n1, n2 and n11, generate ids. Each node has its own client.
sim: 1
nodes: {ids: [n1, n2, n11], exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
workload: {kind: unique-ids, rate: 10/s}
time: {run: 3s, recover: 0s}
check: [unique-ids, {cost: {messages_per_op: 0, latency: {max: 900ms}}}, {goodput: {at_least: 90%}}]
seeds: 1..2
