# A watch from a compacted revision must fail, or its client misses changes without notice.
sim: 1
scenario: watch_ignores_compaction
about: >-
  The broken variant starts such a watch at the oldest event that remains.
nodes: {count: 3, run: etcd, variant: watch_ignores_compaction}
clients: {count: 2, timeout: 2s}
workload: {kind: watch}
time: {run: 10s, recover: 1s}
steps:
  - {perform: put x 1, client: c1}
  - {perform: put y 2, client: c1}
  - {perform: del x, client: c1, result: 4}
  - {perform: put y 3, client: c1}
  - {operator: compact, revision: 4}
  - {wait: 200ms}
  - {perform: watch all 3, client: c2, result: any}
check: [watch]
expect: {violation: WCH001}
seeds: 1..10
