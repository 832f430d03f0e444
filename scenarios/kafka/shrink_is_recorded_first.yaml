# A leader waits for a slow follower until the controller has removed it from the in-sync set.
sim: 1
scenario: shrink_is_recorded_first
about: >-
  The controller never learns that n3 is slow. The new record is therefore not acknowledged, and no
  acknowledged record is lost when only n3 survives. See Raptis, Distributed Systems for
  Practitioners, section on Kafka.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {wait: 200ms}
  - {drop: Fetch, from: n3, nth: all}
  - {drop: AlterPartition, from: n1, nth: all}
  - {perform: send x 2, client: c1, through: n1, result: info}
  - {crash: n1}
  - {crash: n2}
  - {until: {role: leader, node: n3}}
  - {perform: send x 3, client: c2}
  - {perform: poll x, client: c2, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
