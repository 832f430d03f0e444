# With R = W = ONE, two of three replicas may be down, but reads can be stale.
sim: 1
scenario: one_and_one_reads_stale
about: >-
  Only n1 acknowledges the write, and n3 returns the previous value. The misprinted condition V_r +
  V_w > V/2 allows this configuration. See Raptis, Distributed Systems for Practitioners, sections
  on quorums and Cassandra.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 1, w: 1, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {drop: Keep, from: n1, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n2}
  - {isolate: n3}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
