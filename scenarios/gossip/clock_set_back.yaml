# A node's next write replaces its current value even after its clock is set back.
sim: 1
scenario: clock_set_back
about: >-
  A write gets a timestamp greater than that of the node's current value, regardless of the clock.
  However, a write still loses to an earlier concurrent write from a node whose clock was ahead.
nodes: {count: 3, run: gossip, settings: {type: register}}
clients: {count: 3, timeout: 1s}
time: {run: 10s, recover: 4s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {clock: n1, step: -10s}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: 2}
  - {wait: 1s}
  - {clock: n3, step: 1h}
  - {partition: [[n1, n2, c1, c2], [n3, c3]], id: cut}
  - {perform: write x = 3, client: c3, through: n3}
  - {wait: 1s}
  - {perform: write x = 4, client: c2, through: n2}
  - {end: cut}
  - {wait: 3s}
  - {perform: read x, client: c2, through: n2, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
