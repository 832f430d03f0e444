# If the last in-sync replica loses its log, an eligible replica with a complete log becomes leader.
sim: 1
scenario: eligible_replica_leads
about: >-
  Same steps as no_eligible_leader_replicas, with the correct protocol (KIP-966).
nodes: {count: 3, run: kafka, settings: {partitions: 1, min_insync: 2}}
clients: {count: 3, timeout: 2s}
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
  - {perform: poll x, client: c3, result: any}
check:
  - kafka
  - invariants
expect: pass
seeds: 1..10
