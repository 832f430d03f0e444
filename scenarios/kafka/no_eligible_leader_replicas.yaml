# If the last in-sync replica leads after losing its log, the followers truncate their logs too.
sim: 1
scenario: no_eligible_leader_replicas
about: >-
  The broken variant omits the rule that a replica stays eligible for leadership if it left the
  in-sync set when the set was too small (KIP-966). n2 and n3 have the acknowledged record, and n1
  has lost it.
nodes:
  count: 3
  run: kafka
  variant: no_eligible_leader_replicas
  settings: {partitions: 1, min_insync: 2}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {isolate: n2, id: cut2}
  - {isolate: n3, id: cut3}
  - {perform: send x 2, client: c1, through: n1, result: info}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {end: cut2}
  - {end: cut3}
  - {end: down}
  - {perform: send x 3, client: c2}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
