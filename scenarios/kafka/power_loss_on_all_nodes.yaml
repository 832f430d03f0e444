# Acknowledged records that are only in memory are lost when all three brokers lose power.
sim: 1
scenario: power_loss_on_all_nodes
about: >-
  The protocol is unmodified: Kafka lets the operating system decide when to write logs to disk.
nodes: {count: 3, run: kafka, settings: {partitions: 1, min_insync: 3}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: send x 1, client: c1}
  - {crash: n1, disk: lose-unsynced, id: down1}
  - {crash: n2, disk: lose-unsynced, id: down2}
  - {crash: n3, disk: lose-unsynced, id: down3}
  - {end: down1}
  - {end: down2}
  - {end: down3}
  - {perform: send x 2, client: c2}
check:
  - kafka
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
