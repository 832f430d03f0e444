# All machines lose power when half of a batch is written. The replay fails while the replicas of z
# are cut off, and is repeated.
sim: 1
scenario: batch_log_survives_power_cut
about: >-
  The replicas of x are n1, n2 and n3; those of z are n1, n4 and n5.
nodes: {count: 5, run: cassandra, settings: {read: quorum, write: quorum, repair: 0s}}
clients: {count: 1, retries: false}
workload: {kind: rw-register}
time: {run: 4s, recover: 1s}
steps:
  - {drop: Mutate, to: n1, nth: all, id: a}
  - {drop: Mutate, to: n3, nth: all, id: b}
  - {drop: Mutate, to: n4, nth: all, id: c}
  - {drop: Mutate, to: n5, nth: all, id: d}
  - {begin: [write x = 1, write z = 1], through: n2}
  - {until: {failpoint: batch_logged}}
  - {wait: 20ms}
  - {crash: all, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
  - {end: a}
  - {end: b}
  - {end: c}
  - {end: d}
  - {wait: 600ms}
  - {crash: n1}  # it has replayed the batch to itself
  - {perform: [read x, read z], through: n2, result: [1, 1]}
check: [invariants]
expect: pass
seeds: 1..2
