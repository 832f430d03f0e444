# A backup names the primary, so the client does not wait for the next replica, which is down.
sim: 1
scenario: backup_redirects
nodes: {count: 5, run: viewstamped}
clients: {count: 2, timeout: 80ms}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {crash: n4}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
