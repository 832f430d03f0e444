# A lock is released and reacquired. The second lease must also last a full second.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1}
  - {wait: 700ms}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c1}
  - {wait: 600ms}
  - {perform: acquire x, client: c2, result: fail}
check:
  - mutex: {model: fenced-lock}
evidence: {operations: optional}  # The steps decide. Only later checks require fencing tokens.
