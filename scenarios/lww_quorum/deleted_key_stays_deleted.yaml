# A key that is deleted while one replica is unreachable stays deleted when that replica returns.
sim: 1
scenario: deleted_key_stays_deleted
about: >-
  The tombstone is kept until every replica has it, however long that takes. The returning replica
  learns of the deletion instead of spreading the old value.
nodes: {count: 3, run: lww_quorum, settings: {grace: 2s}}
clients: {count: 2, timeout: 5s}
time: {run: 40s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {operator: delete, key: x, through: n1}
  - {perform: read x, client: c2, through: n2, result: nil}
  - {wait: 10s}
  - {end: away}
  - {wait: 10s}
  - {perform: read x, client: c2, through: n2, result: nil}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..10
