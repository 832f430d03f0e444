# A follower that joins at a new leader's stale high watermark can lack an acknowledged record.
sim: 1
scenario: join_at_watermark
about: >-
  The broken variant omits the rule that a follower joins the in-sync set only after it has reached
  the start of the leader's epoch (KAFKA-7128). n3 lacks the second record. The new leader n2 has
  it, but does not know that it was acknowledged.
nodes:
  count: 4
  run: kafka
  variant: join_at_watermark
  settings: {partitions: 1, replicas: 4}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {wait: 300ms}
  - {isolate: n3, id: cut}
  - {perform: send x 2, client: c1, through: n1}
  - {crash: n1}
  - {drop: Fetch, from: n4, nth: all}
  - {drop: Fetched, to: n3, nth: all}
  - {end: cut}
  - {until: {role: leader, node: n2}}
  - {until: {delivered: AlterPartition, from: n2}}
  - {crash: n2}
  - {crash: n4}
  - {until: {role: leader, node: n3}}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
