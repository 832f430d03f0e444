# Releasing a lock wakes only the next client in the queue.
sim: 1
scenario: release_wakes_next_waiter
about: >-
  Each client watches its predecessor. c2 leaves the queue while c1 holds the lock, so c3 wakes,
  reads the queue again, and watches c1.
nodes: {count: 3, run: zookeeper}
clients: {count: 3, timeout: 10s}
workload: {kind: lock}
time: {run: 20s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {begin: acquire x, client: c2}
  - {wait: 100ms}
  - {begin: acquire x, client: c3}
  - {wait: 100ms}
  - {crash: c2}
  - {wait: 2s}
  - {perform: write x = 1, client: c1, result: ok}
  - {perform: release x, client: c1, result: ok}
  - {await: c3, result: 3}
check:
  - mutex: {model: mutex}
  - invariants
  - invariant: session-expired
expect: pass
seeds: 1..10
