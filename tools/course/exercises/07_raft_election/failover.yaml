# The first leader, n1, crashes. Another node must be elected soon, without n1's vote.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 300ms}
workload: {kind: unique-ids, rate: 10/s}
time: {run: 4s, recover: 0s}
faults:
  - {at: 10ms, pause: n2, clocks: freeze, for: 250ms}
  - {at: 10ms, pause: n3, clocks: freeze, for: 250ms}
  - {at: 1s, crash: n1}
check:
  - available: {at_least: 50%, outage_at_most: 1500ms}
seeds: 1..2
