# Like late_holder.yaml, but one node has both roles, and c2 releases and reacquires the lock before c1 resumes.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {wait: 1200ms}
  - {perform: acquire x, client: c2}
  - {perform: write x = 2, client: c2}
  - {perform: release x, client: c2}
  - {perform: acquire x, client: c2}
  - {end: suspended}
  - {begin: write x = 1, client: c1}
  - {await: c1, result: any}
check:
  - mutex: {model: fenced-lock}
