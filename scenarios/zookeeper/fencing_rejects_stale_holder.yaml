# A fencing token rejects a lock holder that was paused for longer than its session timeout.
sim: 1
scenario: fencing_rejects_stale_holder
about: >-
  The znode of c1 is gone, and c2 has acquired the lock and written. c1 cannot know that it is
  stale, but the file detects the old token.
nodes: {count: 3, run: zookeeper}
clients: {count: 2, timeout: 10s}
workload: {kind: lock}
time: {run: 20s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, id: collects_garbage}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2, result: ok}
  - {end: collects_garbage}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
