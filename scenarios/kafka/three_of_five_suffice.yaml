# If three of five replicas must be in sync, producers tolerate two failures but not three.
sim: 1
scenario: three_of_five_suffice
about: >-
  The settings are min.insync.replicas=3 and acks=all. See Raptis, Distributed Systems for
  Practitioners, section on Kafka.
nodes:
  count: 5
  run: kafka
  settings: {partitions: 1, replicas: 5, min_insync: 3}
clients: {count: 2, timeout: 3s}
time: {run: 30s, recover: 3s}
steps:
  - {perform: send x 1, client: c1}
  - {crash: n1}
  - {crash: n2}
  - {perform: send x 2, client: c1}
  - {perform: poll x, client: c2, result: any}
  - {crash: n3}
  - {perform: send x 3, client: c1, result: info}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
