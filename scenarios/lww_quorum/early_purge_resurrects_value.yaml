# A deleted value comes back if its tombstone is purged before every replica has received it.
sim: 1
scenario: early_purge_resurrects_value
about: >-
  The broken variant omits the rule that a tombstone is purged only after all replicas have
  confirmed it. The grace period ends while n3 is isolated. n3 still has the value, and anti-entropy
  copies it back to the other replicas.
nodes: {count: 3, run: lww_quorum, variant: purge_tombstones_early, settings: {grace: 2s}}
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
  - {perform: read x, client: c2, through: n2, result: 1}
check:
  - invariants
expect: {violation: no-resurrection}
seeds: 1..10
