# The keeper's replies are lost too. The sender cannot distinguish a lost reply from a lost request.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 5500ms}
workload: {kind: counter, rate: 10/s, mix: {add: 100%}}
time: {run: 4s, recover: 6s}
check: [counter, {available: {outage_at_most: 3s}}, {cost: {latency: {max: 5s}}}]
faults:
  - {at: 0s, loss: 30%, touching: n3, for: 4s}
seeds: 1..2
