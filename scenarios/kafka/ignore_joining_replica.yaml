# A leader that does not yet wait for a newly added in-sync follower can lose acknowledged records.
sim: 1
scenario: ignore_joining_replica
about: >-
  The broken variant omits the rule that a leader waits for a follower as soon as it requests the
  follower's addition to the in-sync set. The controller's response is delayed, and then only n3
  survives.
nodes:
  - name: broker
    ids: [n1, n2, n3]
    run: kafka
    variant: ignore_joining_replica
    settings: {partitions: 1}
  # One controller, so that the script knows where the broker's request arrives.
  - {name: controller, count: 1, run: kafka.controller}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {perform: send x 2, client: c1, through: n1}
  - {hold: PartitionState, to: n1}
  - {hold: Metadata, to: n1}
  - {end: cut}
  - {until: {delivered: AlterPartition, from: n1}}
  - {drop: Fetched, to: n3, nth: all}
  - {perform: send x 3, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {until: {role: leader, node: n3}}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
