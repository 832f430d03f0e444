# n1 and n2 cannot reach each other for a while, but both can reach n3. Exactly one of them must serve from then on.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 5s, recover: 0s}
faults:
  - {at: 1s, loss: 100%, link: n1>n2, for: 2500ms}
  - {at: 1s, loss: 100%, link: n2>n1, for: 2500ms}
check:
  - linearizable
  - available: {outage_at_most: 2s}
seeds: 1..2
