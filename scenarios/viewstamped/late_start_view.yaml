# A delayed StartView removes a write that the backup has acknowledged.
sim: 1
scenario: late_start_view
nodes: {count: 3, run: viewstamped, variant: late_start_view}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {hold: StartView, to: n3, nth: all, id: late}
  - {isolate: n1, id: cut}
  - {perform: write x = 2, client: c1}  # n3 has joined view 2 by a state transfer
  - {end: late}
  - {wait: 2ms}
  - {isolate: n2}
  - {end: cut}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: view-has-committed-ops}
seeds: 1..5
