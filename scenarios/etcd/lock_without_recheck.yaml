# A waiter whose lease has expired takes the lock when no key is ahead of it.
sim: 1
scenario: lock_without_recheck
about: >-
  c2's key is deleted while c2 is paused, so c3 is next in line. The broken variant does not look
  for its own key after the wait. Found by Jepsen in etcd 3.4.3, and reported as github.com/etcd-
  io/etcd/issues/11456.
nodes: {count: 3, run: etcd, variant: lock_without_recheck}
clients: {count: 3, timeout: 5s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1}
  - {begin: acquire x, client: c2}
  - {wait: 500ms}
  - {pause: c2, id: stalled}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c3}
  - {end: stalled}
  - {await: c2, result: any}
check: [invariants]
expect: {violation: lock-holder-is-first-in-line}
seeds: 1..10
