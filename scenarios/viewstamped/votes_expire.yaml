# Two backups miss the primary at different times. Their votes do not add up to a view change.
sim: 1
scenario: votes_expire
nodes: {count: 3, run: viewstamped}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {drop: Prepare, to: n2, nth: all, for: 500ms}
  - {wait: 1500ms}
  - {drop: Prepare, to: n3, nth: all, for: 500ms}
  - {wait: 1s}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
