# With W = ALL and R = ONE, any replica serves fresh reads, but one failed replica blocks writes.
sim: 1
scenario: write_all_needs_every_replica
about: >-
  A read contacts one replica and sees the last write, because all replicas have it. While n3 is
  down, a write is indeterminate. See Raptis, Distributed Systems for Practitioners, sections on
  quorums and Cassandra.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 1, w: 3, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 1}
  - {crash: n3}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {perform: write x = 2, client: c1, through: n1, result: {info: on 2 of 3 replicas}}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
