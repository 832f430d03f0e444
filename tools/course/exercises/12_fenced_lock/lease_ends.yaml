# The holder crashes. The lock must still be held after 0.85 seconds, and must be free after more than a second.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire y, client: c2}
  - {perform: acquire x, client: c1}
  - {crash: c1}
  - {wait: 850ms}
  - {perform: acquire x, client: c2, result: fail}
  - {wait: 350ms}
  - {perform: acquire x, client: c2}
check:
  - mutex: {model: fenced-lock}
evidence: {operations: optional}  # The steps decide. Only later checks require fencing tokens.
