# No acknowledged write is lost when all servers lose power at once.
sim: 1
scenario: power_loss_on_all_nodes
about: >-
  Every acknowledged write is on every disk. The view service loses power too, and recovers the view
  from its log.
nodes: {count: 3, run: primary_backup}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {crash: n1, disk: lose-unsynced, id: down1}
  - {crash: n2, disk: lose-unsynced, id: down2}
  - {crash: n3, disk: lose-unsynced, id: down3}
  - {crash: view_service.all, disk: lose-unsynced, for: 100ms}
  - {end: down3}
  - {end: down2}
  - {end: down1}
  - {perform: read x, client: c2, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
