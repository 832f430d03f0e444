# A record is not acknowledged if too few replicas are in sync when the leader's disk sync ends.
sim: 1
scenario: not_enough_replicas_after_append
about: >-
  The first disk sync of n1 is slow, and its second covers both records. Then n3 leaves the in-sync
  set.
nodes: {count: 3, run: kafka, settings: {partitions: 1, min_insync: 3, flush: always}}
clients: {count: 2, timeout: 3s, retries: false}
time: {run: 4s, recover: 3s}
override: {n1/disk/sync/1/delay: 2s}
steps:
  - {wait: 200ms}
  - {begin: send x 1, client: c1, through: n1}
  - {until: {failpoint: appended, node: n1}}
  - {perform: send x 2, client: c2, through: n1}
  - {crash: n3}
  - {await: c1, result: info}
check:
  - invariants
expect: pass
seeds: 1..10
