# Under snapshot isolation, a transaction sees all commits before its start, and its own writes.
sim: 1
scenario: snapshot_is_consistent
about: >-
  No transaction waits. If two concurrent transactions write the same key, the first to commit wins.
nodes: {count: 1, run: isolation, settings: {isolation: snapshot}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - strong-snapshot-isolation
expect: pass
seeds: 1..10
