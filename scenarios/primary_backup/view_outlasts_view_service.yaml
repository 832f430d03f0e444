# The current view keeps serving without the view service, and a new leader does not replace it.
sim: 1
scenario: view_outlasts_view_service
about: >-
  The view service is needed only to change the view. When it returns, it has heard no heartbeat for
  a second, but it starts its timeouts afresh, so n1 remains the primary.
nodes: {count: 3, run: primary_backup, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {crash: view_service.all, disk: lose-unsynced, id: down}
  - {wait: 1s}
  - {perform: write x = 2, client: c1, through: n1}
  - {end: down}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n1, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
