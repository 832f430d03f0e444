# A follower that becomes the sole replica during a sync exposes the record when the sync completes.
sim: 1
scenario: sole_replica_exposes_synced_record
about: >-
  No producer or follower remains that could trigger an advance of the high watermark.
nodes: {count: 2, run: kafka, settings: {partitions: 1, replicas: 2, flush: always}}
clients: {count: 2, timeout: 1s}
time: {run: 5s, recover: 0s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {stall: n2, id: busy}
  - {begin: send x 2, client: c1, through: n1}
  - {wait: 50ms}
  - {crash: n1}
  - {until: {role: leader, node: n2}}
  - {end: busy}
  - {wait: 500ms}
  - {perform: poll x, client: c2, through: n2, result: [[0, 1], [1, 2]]}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
