# Each of three nodes replies to requests from any client.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..200ms}
workload: {kind: echo, rate: 5/s}
time: {run: 5s, recover: 0s}
steps:
  - {perform: echo x 1, client: c1, through: n1}
  - {perform: echo x 2, client: c1, through: n2}
  - {perform: echo x 3, client: c2, through: n3}
  - {perform: echo x 4, client: c2, through: n1}
check:
  - goodput: {at_least: 90%}
seeds: 1..2
