# A server that does not check ownership accepts writes from a router with a stale layout.
sim: 1
scenario: server_trusts_router
about: >-
  x moves from n3 to n2. router2 learns of that from the controller while n3 is unreachable.
  router1 still sends x to n3, which should redirect it.
nodes:
  count: 3
  run: partitioning
  variant: server_trusts_router
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {operator: remove_node, node: n3}
  - {isolate: n3, id: cut}
  - {perform: read x, client: c2, through: router2, result: 1}
  - {end: cut}
  - {perform: write x = 2, client: c1, through: router1}
  - {perform: read x, client: c2, through: router2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
