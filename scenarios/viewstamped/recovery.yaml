# Each replica in turn loses its log, and recovers it from the others.
sim: 1
scenario: recovery
nodes: {count: 3, run: viewstamped, settings: {log: memory, checkpoint_every: 1}}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {perform: write x = 2, client: c1}
  - {crash: n1, for: 10ms}
  - {wait: 1s}
  - {crash: n2, for: 10ms}
  - {wait: 1s}
  - {crash: n3, for: 10ms}
  - {wait: 1s}
  - {perform: read x, client: c2, result: 2}
check: [linearizable, invariants, {invariant: log-recovered}, {invariant: checkpoint-restored}]
expect: pass
seeds: 1..5
