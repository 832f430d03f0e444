# The lease of a crashed lock holder expires, although no other client waits for the lock.
sim: 1
scenario: abandoned_lease_expires
about: >-
  The leader revokes a lease whose time to live has passed without a keep-alive.
nodes: {count: 3, run: etcd}
clients: {count: 1, timeout: 2s}
workload: {kind: lock}
time: {run: 3s, recover: 4s}
steps:
  - {perform: acquire x, client: c1}
  - {crash: c1}
check: [mutex, invariants]
expect: pass
seeds: 1..10
