# A primary that does not know about view 2 returns an old value.
sim: 1
scenario: read_without_quorum
nodes: {count: 3, run: viewstamped, variant: read_without_quorum}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {isolate: n1}
  - {pause: n1, clocks: freeze, id: pause}
  - {perform: write x = 2, client: c1}
  - {end: pause}
  - {begin: read x, client: c2, through: n1}
  - {wait: 100ms}
  - {perform: read x, client: c1}
check: [linearizable, invariants]
expect: {violation: linearizable}
seeds: 1..5
