# A replica sends its log for view 2, and then acknowledges a write of view 1.
sim: 1
scenario: prepare_from_old_view
nodes: {count: 3, run: viewstamped, variant: prepare_from_old_view}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {one_way: {from: [n1], to: [n2]}}
  - {drop: StartViewChange, to: n1, nth: all}
  - {hold: DoViewChange, nth: all, id: logs}
  - {pause: n1, clocks: freeze, id: pause}
  - {until: {failpoint: view_promised, node: n3}}
  - {wait: 5ms}
  - {end: pause}
  - {begin: write x = 2, client: c1, through: n1}
  - {wait: 30ms}
  - {wait: 50ms}
  - {isolate: n1}
  - {end: logs}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: view-has-committed-ops}
seeds: 1..5
