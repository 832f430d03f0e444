# A leader that ignores a slow follower before the controller has removed it can lose records.
sim: 1
scenario: shrink_before_recorded
about: >-
  The broken variant omits the rule that a leader waits for a slow follower until the controller has
  recorded its removal from the in-sync set. Then only n3 survives, and it becomes leader. See
  Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes:
  count: 3
  run: kafka
  variant: shrink_before_recorded
  settings: {partitions: 1}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {wait: 200ms}
  - {drop: Fetched, to: n3, nth: all}
  - {drop: AlterPartition, nth: all}
  - {perform: send x 2, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {until: {role: leader, node: n3}}
  - {perform: send x 3, client: c2}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
