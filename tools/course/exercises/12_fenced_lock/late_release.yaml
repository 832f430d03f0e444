# c1's lease expires, and c2 acquires the lock. Then c1 releases it, which must not end c2's lease.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 3, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1}
  - {wait: 1200ms}
  - {perform: acquire x, client: c2}
  - {perform: release x, client: c1, result: fail}
  - {perform: acquire x, client: c3, result: fail}
  - {perform: release x, client: c2}
  - {perform: release x, client: c2, result: any}
  - {perform: acquire x, client: c3}
check:
  - mutex: {model: fenced-lock}
