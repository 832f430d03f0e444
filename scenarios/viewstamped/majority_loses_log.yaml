# With the log in memory, two crashes at once stop a group of three forever.
sim: 1
scenario: majority_loses_log
nodes: {count: 3, run: viewstamped, settings: {log: memory}}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {perform: read x, client: c2}
  - {crash: n2, for: 10ms}
  - {crash: n3, for: 10ms}
check: [linearizable, invariants]
expect: {violation: all-replicas-execute}
seeds: 1..5
