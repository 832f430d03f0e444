# A retry that reaches the new owner of a key is applied a second time.
sim: 1
scenario: sessions_stay_behind
about: >-
  n3 applies the write of c1, whose response is lost. x moves to n2 and is overwritten before the
  retry arrives there.
nodes:
  count: 3
  run: partitioning
  variant: sessions_stay_behind
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {hold: Accessed, to: c1, nth: 1}
  - {begin: write x = 1, client: c1}
  - {until: {held: Accessed}}
  - {perform: read x, client: c2, result: 1}
  - {operator: remove_node, node: n3}
  - {perform: write x = 2, client: c2}
  - {await: c1}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
