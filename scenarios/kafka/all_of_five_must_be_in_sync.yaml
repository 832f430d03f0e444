# If all five replicas must be in sync, one failure blocks producers, but four lose no record.
sim: 1
scenario: all_of_five_must_be_in_sync
about: >-
  The settings are min.insync.replicas=5 and acks=all. Only n5 survives, and it has the acknowledged
  record. See Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes:
  count: 5
  run: kafka
  settings: {partitions: 1, replicas: 5, min_insync: 5}
clients: {count: 3, timeout: 2s}
time: {run: 30s, recover: 3s}
steps:
  - {perform: send x 1, client: c1}
  - {wait: 300ms}
  - {crash: n1}
  - {perform: send x 2, client: c1, result: info}
  - {crash: n2}
  - {crash: n3}
  - {crash: n4}
  - {until: {role: leader, node: n5}}
  - {perform: poll x, client: c2, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
