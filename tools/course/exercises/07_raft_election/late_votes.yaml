# Messages to n1 are delayed by a third of a second, so its votes arrive when it is already in another term.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 300ms}
workload: {kind: unique-ids, rate: 50/s}
time: {run: 3s, recover: 0s}
faults:
  - {at: 0s, slow: 300ms..400ms, link: n2>n1}
  - {at: 0s, slow: 300ms..400ms, link: n3>n1}
check:
  - unique-ids
seeds: 1..4
