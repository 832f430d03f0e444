# A replica that has lost its log forms a quorum with one that missed a write.
sim: 1
scenario: restart_without_recovery
nodes: {count: 3, run: viewstamped, variant: restart_without_recovery, settings: {log: memory}}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {one_way: {from: [n1], to: [n2]}, for: 1s}
  - {perform: write x = 2, client: c1}
  - {isolate: n1, for: 1s}
  - {crash: n3, for: 10ms}
  - {wait: 1s}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: view-has-committed-ops}
seeds: 1..5
