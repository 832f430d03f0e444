# With R = ALL and W = ONE, a write needs one replica, but one failed replica blocks all reads.
sim: 1
scenario: read_all_needs_every_replica
about: >-
  Every read contacts all replicas, so it sees a write that only one replica has. While n3 is down,
  reads fail. See Raptis, Distributed Systems for Practitioners, sections on quorums and Cassandra.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 3, w: 1, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {hold: Keep, from: n1, id: slow}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 1}
  - {end: slow}
  - {crash: n3}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: {fail: too few replicas answered}}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
