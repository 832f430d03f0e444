# All clients see all changes in the same order on every server, though possibly late.
sim: 1
scenario: quiet_tree
about: >-
  There are no faults. Reads are local and may be stale, but each client's own order is preserved.
nodes: {count: 3, run: zookeeper, settings: {reads: local}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 10s, recover: 1s}
check:
  - sequential-consistency
  - invariants
expect: pass
seeds: 1..5
