# A holder resumes after its lease has expired, as in late_holder.yaml, but the file server n2 crashes before c1 resumes.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1, through: n1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {wait: 1200ms}
  - {perform: acquire x, client: c2, through: n1}
  - {perform: write x = 2, client: c2, through: n2}
  - {crash: n2, for: 10ms}
  - {wait: 100ms}
  - {end: suspended}
  - {begin: write x = 1, client: c1, through: n2}
  - {await: c1, result: any}
  - {perform: write x = 3, client: c2, through: n2}
check:
  - mutex: {model: fenced-lock}
