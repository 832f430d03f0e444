# A replica may drop a tombstone that others have purged, because the value is gone everywhere.
sim: 1
scenario: purged_tombstone_is_replaced
about: >-
  n1 misses the message that allows it to purge the tombstone of y. Writers of y then see no
  tombstone, and a later write replaces the tombstone on n1 without having seen it. No data is lost.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: siblings, grace: 1s, anti_entropy: 0s, read_repair: none}
clients: {count: 1, timeout: 1s}
workload: {kind: set}
time: {run: 8s, recover: 1s}
steps:
  - {wait: 100ms}
  - {operator: delete, key: y, through: n2}
  - {drop: Forget, to: n1, nth: all}
  - {wait: 3s}
  - {perform: add y 1, through: n2}
  - {perform: add y 2, through: n2}
  - {perform: read y, through: n2, result: [1, 2]}
check:
  - invariants
  - set-full
expect: pass
seeds: 1..40
