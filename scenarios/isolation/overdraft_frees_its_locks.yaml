# A transaction that is rejected for an overdraft releases its locks immediately.
sim: 1
scenario: overdraft_frees_its_locks
nodes: {count: 1, run: isolation}
clients: {count: 2, timeout: 40ms, retries: false}
workload: {kind: bank}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 500ms}
  - {perform: [add a2 1000, add a1 -1000], client: c1, result: fail}
  - {perform: [add a1 1, add a2 1], client: c2}
check:
  - invariants
expect: pass
seeds: 1..10
