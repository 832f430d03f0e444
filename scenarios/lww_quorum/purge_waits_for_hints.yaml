# A tombstone is purged only after the fallbacks have delivered their hints.
sim: 1
scenario: purge_waits_for_hints
about: >-
  The faults are those of purge_ignores_hints.
nodes:
  count: 5
  run: lww_quorum
  settings: {sloppy_quorum: on, grace: 1s}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {partition: [[n1, n3, n5], [n2, n4]], id: cut}
  - {perform: write x = 1, client: c1, through: n1}
  - {partition: [[n1, n2, n4], [n3, n5]], id: fallbacks}
  - {end: cut}
  - {wait: 1s}
  - {operator: delete, key: x, through: n1}
  - {wait: 4s}
  - {end: fallbacks}
  - {wait: 4s}
  - {perform: read x, client: c2, through: n2, result: nil}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..5
