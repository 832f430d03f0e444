# The network is reliable, so one request and one reply per addition are enough.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 5s}
workload: {kind: counter, rate: 10/s, mix: {add: 100%}}
time: {run: 2s, recover: 4s}
check: [counter, {cost: {messages_per_op: 8}}]
