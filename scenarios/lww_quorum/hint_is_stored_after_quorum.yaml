# Hinted handoff delivers a write to a replica that missed it, even after a quorum acknowledged it.
sim: 1
scenario: hint_is_stored_after_quorum
about: >-
  The write succeeds as soon as two replicas have it, and the third replica times out only later.
  Read repair and anti-entropy are disabled.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: siblings, r: 1, w: 2, anti_entropy: 0s, read_repair: none}
clients: {count: 2, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {end: away}
  - {wait: 2s}
  - {isolate: n3}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
