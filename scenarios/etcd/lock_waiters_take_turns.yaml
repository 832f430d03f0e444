# Waiters get the lock in the order of their requests, and keep-alives outlast the time to live.
sim: 1
scenario: lock_waiters_take_turns
about: >-
  The fencing token is the revision at which the client joined the line.
nodes: {count: 3, run: etcd}
clients: {count: 3, timeout: 5s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 2}
  - {begin: acquire x, client: c2}
  - {wait: 500ms}
  - {begin: acquire x, client: c3}
  - {wait: 2s}
  - {perform: write x = 1, client: c1}
  - {perform: release x, client: c1}
  - {await: c2, result: 3}
  - {perform: release x, client: c2}
  - {await: c3, result: 4}
check: [{mutex: {model: mutex}}, invariants]
expect: pass
seeds: 1..10
