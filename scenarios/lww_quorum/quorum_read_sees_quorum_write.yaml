# With R = W = QUORUM, reads see a write that one replica missed, and one replica may be down.
sim: 1
scenario: quorum_read_sees_quorum_write
about: >-
  n3 has not received the write, but a read through n3 also contacts another replica and sees it.
  Reads and writes continue while n3 is down. See Raptis, Distributed Systems for Practitioners,
  sections on quorums and Cassandra.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 2, w: 2, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {hold: Keep, to: n3}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 2}
  - {crash: n3}
  - {perform: write x = 3, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 3}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
