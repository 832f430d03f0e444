# Three clients request the same lock at the same time.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 3, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 1s, recover: 0s}
steps:
  - {wait: 100ms}
  - {begin: acquire x, client: c1}
  - {begin: acquire x, client: c2}
  - {begin: acquire x, client: c3}
  - {await: c1, result: any}
  - {await: c2, result: any}
  - {await: c3, result: any}
check:
  - mutex: {model: mutex}
seeds: 1..3
