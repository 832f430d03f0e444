# With hybrid clocks, a reader with a slow clock misses commits acknowledged to other clients.
sim: 1
scenario: hybrid_clocks_are_not_strict
about: >-
  This separates strong session serializability from strict serializability. Hybrid clocks have no
  uncertainty bound, so commit wait is impossible. See Raptis, Distributed Systems for
  Practitioners, figure 16.
nodes: {count: 3, run: spanner, settings: {uncertainty: 0ms}}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: c1, offset: -100ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
