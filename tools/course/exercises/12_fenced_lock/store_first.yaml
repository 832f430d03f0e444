# The lock server crashes just as it grants a lock. The next grant must have a greater token.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 4s, recover: 0s}
faults:
  - {at: {sent: acquire_ok, from: n1}, crash: n1, for: 10ms}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1, through: n1}
  - {wait: 1200ms}
  - {perform: acquire x, client: c2, through: n1}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: write x = 1, client: c1, through: n2, result: fail}
check:
  - mutex: {model: fenced-lock}
