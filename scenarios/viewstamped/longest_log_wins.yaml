# The uncommitted writes of an old primary replace a write that view 2 has committed.
sim: 1
scenario: longest_log_wins
nodes: {count: 3, run: viewstamped, variant: longest_log_wins}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {isolate: n1, id: cut}
  - {begin: write x = 2, client: c1, through: n1}
  - {begin: write x = 3, client: c2, through: n1}
  - {await: c2, result: any}
  - {perform: write x = 4, client: c2}
  - {isolate: n2}
  - {end: cut}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: one-command-per-op}
seeds: 1..5
