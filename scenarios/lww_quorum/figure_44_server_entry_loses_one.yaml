# With per-server version vectors, the second of two concurrent writes erases the first.
sim: 1
scenario: figure_44_server_entry_loses_one
about: >-
  Clients C and D write through one server without reading first. D's vector has the server's second
  counter value, so it appears to have seen the first write. C's acknowledged value V is lost. See
  Raptis, Distributed Systems for Practitioners, figure 44.
nodes:
  count: 3
  run: lww_quorum
  variant: per_server_vectors
  settings: {order: siblings, read_repair: none, anti_entropy: 0s, handoff: 0s}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c2, through: n1}
  - {perform: read x, client: c3, through: n1, result: 2}
check:
  - invariant: siblings-are-not-lost
expect: {violation: siblings-are-not-lost}
seeds: 1..10
