# With shuffle sharding, a tenant that disables its routers cuts off few other tenants.
sim: 1
scenario: shuffle_sharding
about: >-
  Each tenant uses 2 of 8 routers, so there are 28 shuffle shards. The tenant x makes both of its
  routers hang. alice has the same two and is cut off. The other tenants share at most one router
  with x, and retry at their second.
nodes:
  - count: 3
    run: partitioning
    settings: {isolation: shuffle, routers_per_tenant: 2, blast_radius_max: 5%, poison_time: 10s}
  - {count: 8, run: partitioning.router}
time: {run: 8s, recover: 4s}
steps:
  - {operator: poison, tenant: x}
  - {perform: read x, result: fail}
  - {perform: write alice = 1, result: info}
  - {perform: write bob = 2}
  - {perform: write carol = 3}
  - {perform: write dave = 4}
check: [invariants]
expect: pass
seeds: 1..3
