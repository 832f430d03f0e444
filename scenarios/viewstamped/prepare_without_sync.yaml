# A backup acknowledges a write that it then loses in a power cut.
sim: 1
scenario: prepare_without_sync
nodes: {count: 3, run: viewstamped, variant: prepare_without_sync}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {one_way: {from: [n1], to: [n2]}}
  - {perform: write x = 2, client: c1}
  - {isolate: n1}
  - {crash: n3, disk: lose-unsynced, for: 10ms}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: view-has-committed-ops}
seeds: 1..5
