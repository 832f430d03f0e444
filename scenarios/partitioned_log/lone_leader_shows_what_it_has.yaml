# A follower that comes to lead alone while its disk is at work shows the record once that is done.
sim: 1
scenario: lone_leader_shows_what_it_has
about: >-
  No producer and no follower is left to move its watermark.
nodes: {count: 2, run: partitioned_log, settings: {partitions: 1, replicas: 2, flush: always}}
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
