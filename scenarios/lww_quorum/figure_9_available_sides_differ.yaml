# If both sides of a partition stay available, the result of a read depends on the replica.
sim: 1
scenario: figure_9_available_sides_differ
about: >-
  With R = W = 1, concurrent writes on both sides of the partition are acknowledged, and later reads
  differ by node. See Raptis, Distributed Systems for Practitioners, figures 8 and 9.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 1, w: 1, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1], [n2, n3]]}
  - {begin: write x = 2, client: c1, through: n1}
  - {begin: write x = 3, client: c2, through: n2}
  - {await: c1}
  - {await: c2}
  - {perform: read x, client: c3, through: n1, result: 2}
  - {perform: read x, client: c3, through: n2, result: 3}
  - {perform: read x, client: c3, through: n1, result: 2}
check:
  - invariants
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
