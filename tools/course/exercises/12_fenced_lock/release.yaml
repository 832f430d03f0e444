# Only the holder can release a lock. Different locks are independent.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 1s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1}
  - {perform: acquire y, client: c2}
  - {perform: release x, client: c2, result: any}
  - {perform: acquire x, client: c2, result: any}
  - {perform: release y, client: c2}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c2}
check:
  - mutex: {model: mutex}
