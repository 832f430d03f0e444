# The next replica takes over although its first DoViewChange is lost, and commits with one backup.
sim: 1
scenario: failover
nodes: {count: 3, run: viewstamped}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {drop: DoViewChange, nth: 1}
  - {crash: n1}
  - {wait: 600ms}
  - {perform: write x = 2, client: c1, through: n2}
  - {perform: read x, client: c2, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
