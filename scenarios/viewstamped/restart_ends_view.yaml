# A restarted primary hands over to the next replica without waiting for a timeout.
sim: 1
scenario: restart_ends_view
nodes: {count: 3, run: viewstamped}
clients: {count: 2, timeout: 80ms}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {crash: n1, for: 10ms}
  - {wait: 50ms}
  - {perform: write x = 2, client: c1, through: n2}
  - {perform: read x, client: c2, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
