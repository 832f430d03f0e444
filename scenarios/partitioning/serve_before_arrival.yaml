# The new owner of a key serves it before its row has arrived.
sim: 1
scenario: serve_before_arrival
about: >-
  x moves from n3 to n2. n3 redirects the router to n2, which should refuse until it has the row.
nodes:
  count: 3
  run: partitioning
  variant: serve_before_arrival
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {hold: Acquire, id: copy}
  - {operator: remove_node, node: n3, await: false}
  - {until: {held: Acquire}}
  - {begin: read x, client: c2}
  - {wait: 50ms}
  - {end: copy}
  - {await: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
