# A holder whose lease has expired is not notified, but its writes are rejected.
sim: 1
scenario: stale_holder_is_fenced_off
about: >-
  Each write is a transaction that compares the creation revision of the holder's key. That two
  clients then believe that they hold the lock was observed in etcd 3.4.23.
nodes: {count: 3, run: etcd}
clients: {count: 2, timeout: 5s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 2}
  - {pause: c1, id: stalled}
  - {perform: acquire x, client: c2, result: 3}
  - {perform: write x = 2, client: c2}
  - {end: stalled}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
  - {perform: release x, client: c1, result: {fail: not the holder}}
  - {perform: release x, client: c2}
check: [mutex, invariants]
expect: pass
seeds: 1..10
