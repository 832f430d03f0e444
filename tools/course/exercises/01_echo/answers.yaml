# One node echoes the payload of every request.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
workload: {kind: echo, rate: 10/s}
time: {run: 3s, recover: 0s}
check: [echo, {available: {at_least: 99%}}, {cost: {latency: {max: 900ms}}}, {goodput: {at_least: 90%}}]
seeds: 1..2
