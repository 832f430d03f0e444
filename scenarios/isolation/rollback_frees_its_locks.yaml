# A client that gives up sends a rollback, which frees its locks long before the store's timeout.
sim: 1
scenario: rollback_frees_its_locks
nodes: {count: 1, run: isolation}
clients: {count: 2, timeout: 100ms, retries: false}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 500ms}
  - {drop: Write, from: c1, nth: 2}
  - {perform: [write x = 1, write y = 1], client: c1, result: fail}
  - {perform: [read x], client: c2, result: [nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
