# A watch can start at the compaction revision, but not before it.
sim: 1
scenario: compaction_cancels_watch
about: >-
  The client learns the compaction revision from the error, and its next watch starts there.
nodes: {count: 3, run: etcd}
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
  - {perform: watch all 3, client: c2, result: {fail: compacted}}
  - {perform: watch all, client: c2}
  - {operator: compact, revision: 4, result: fail}
  - {operator: compact, revision: 6, result: fail}
check: [watch, invariants]
expect: pass
seeds: 1..10
