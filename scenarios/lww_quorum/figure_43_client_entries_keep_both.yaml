# Per-client version vectors keep two concurrent writes until a later write has seen both.
sim: 1
scenario: figure_43_client_entries_keep_both
about: >-
  Clients C and D write through one server without reading first, and both values are kept. D reads
  both and writes Z, which replaces them. See Raptis, Distributed Systems for Practitioners, figure
  43.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: clients, read_repair: none, anti_entropy: 0s, handoff: 0s}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c2, through: n1}
  - {perform: read x, client: c2, through: n1, result: [1, 2]}
  - {perform: write x = 3, client: c2, through: n1}
  - {perform: read x, client: c3, through: n1, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
