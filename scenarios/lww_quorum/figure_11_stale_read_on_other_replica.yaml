# With R = W = 1, a read on another replica can miss a completed write.
sim: 1
scenario: figure_11_stale_read_on_other_replica
about: >-
  The history is not linearizable, because the read began after the write returned. It is still
  eventually consistent: after the messages arrive, the same replica returns the new value. See
  Raptis, Distributed Systems for Practitioners, figure 11 and the section on quorums.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 1, w: 1, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 10s}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {hold: Keep, to: n3, id: under_way}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 1}
  - {end: under_way}
  - {wait: 1s}
  - {perform: read x, client: c2, through: n3, result: 2}
check:
  - invariants
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
