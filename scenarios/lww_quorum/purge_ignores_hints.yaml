# A hint that outlives a tombstone resurrects the deleted value.
sim: 1
scenario: purge_ignores_hints
about: >-
  The broken variant omits the rule that a tombstone is kept until no fallback has a hint for its
  key. The replicas of x are n1, n2 and n4. The fallbacks are cut off for longer than the grace
  period.
nodes:
  count: 5
  run: lww_quorum
  variant: purge_ignores_hints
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
check:
  - invariant: no-resurrection
expect: {violation: no-resurrection}
seeds: 1..5
