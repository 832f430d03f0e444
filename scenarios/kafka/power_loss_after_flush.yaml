# Brokers that sync a record before acknowledging it keep the record through a total power failure.
sim: 1
scenario: power_loss_after_flush
about: >-
  Same steps as power_loss_on_all_nodes, with log.flush.interval.messages=1.
nodes:
  count: 3
  run: kafka
  settings: {partitions: 1, min_insync: 3, flush: always}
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
  - {perform: poll x, client: c2, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
