# Dotted version vectors distinguish a write from the versions that its writer had seen.
sim: 1
scenario: figure_45_dots_keep_both
about: >-
  The steps are those of figure 44, but the dot is kept separately from the vector. Both values are
  kept, and a client that has read both replaces them. See Raptis, Distributed Systems for
  Practitioners, figures 44 and 45.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: siblings, read_repair: none, anti_entropy: 0s, handoff: 0s}
clients: {count: 3, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c2, through: n1}
  - {perform: read x, client: c3, through: n1, result: [1, 2]}
  - {perform: write x = 3, client: c3, through: n2}
  - {perform: read x, client: c1, through: n1, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
