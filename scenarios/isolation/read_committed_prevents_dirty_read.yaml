# Under read committed, a reader waits for the writer of a row and sees only committed data.
sim: 1
scenario: read_committed_prevents_dirty_read
about: >-
  This is the second weakest isolation level. A read lock is held only during the read.
nodes: {count: 1, run: isolation, settings: {isolation: read_committed}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - read-committed
expect: pass
seeds: 1..10
