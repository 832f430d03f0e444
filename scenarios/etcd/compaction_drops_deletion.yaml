# A watch from the compaction revision misses a deletion at that revision.
sim: 1
scenario: compaction_drops_deletion
about: >-
  No read needs the deletion, so the compaction discards it, but the watch is still accepted.
  Observed in etcd 3.4.23, and reported as github.com/etcd-io/etcd/issues/18089.
nodes: {count: 3, run: etcd, variant: compaction_drops_deletion}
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
  - {perform: watch all 4, client: c2}
check: [watch]
expect: {violation: WCH001}
seeds: 1..10
