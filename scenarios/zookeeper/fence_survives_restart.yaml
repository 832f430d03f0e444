# The storage still rejects a stale lock holder after it has crashed.
sim: 1
scenario: fence_survives_restart
about: >-
  The storage node loses its unsynced writes right after it has acknowledged the write of c2. It
  synced the new fencing token before that, so it rejects the old token of c1.
nodes: {count: 3, run: zookeeper}
clients: {count: 2, timeout: 10s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, id: collects_garbage}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2, result: ok}
  - {crash: files, disk: lose-unsynced, for: 10ms}
  - {wait: 20ms}
  - {end: collects_garbage}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
