# Tombstone collection does not erase a key that is written while the collection is under way.
sim: 1
scenario: write_during_purge_survives
about: >-
  Three keys are deleted, so one of the two nodes collects at least two of them. While it waits for
  the other node to confirm the first, all keys are written again.
nodes:
  count: 2
  run: lww_quorum
  settings: {n: 2, r: 1, w: 1, grace: 1s, rpc_timeout: 5s, anti_entropy: 0s, handoff: 0s}
time: {run: 20s, recover: 2s}
steps:
  - {hold: Keep, from: n1, to: n2, nth: all, id: forth}
  - {hold: Keep, from: n2, to: n1, nth: all, id: back}
  - {operator: delete, key: x, through: n1}
  - {operator: delete, key: y, through: n1}
  - {operator: delete, key: z, through: n1}
  - {operator: delete, key: x, through: n2}
  - {operator: delete, key: y, through: n2}
  - {operator: delete, key: z, through: n2}
  - {wait: 2s}
  - {perform: write x = 1, through: n1}
  - {perform: write y = 2, through: n1}
  - {perform: write z = 3, through: n1}
  - {end: forth}
  - {wait: 100ms}
  - {end: back}
  - {wait: 5s}
  - {perform: read x, result: 1}
  - {perform: read y, result: 2}
  - {perform: read z, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
