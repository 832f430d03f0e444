# A failover completes although the leader of the view service crashes in the middle of it.
sim: 1
scenario: view_service_fails_during_failover
about: >-
  The leader has stopped the backups, and crashes before the new view is committed. Its successor
  detects the silent primary again and repeats the failover.
nodes: {count: 3, run: primary_backup}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {pause: n1, clocks: run, id: collects_garbage}
  - {until: {failpoint: backups_stopped}}
  - {drop: AppendEntries, nth: all, id: unreplicated}
  - {wait: 70ms}
  - {crash: view_service.leader}
  - {end: unreplicated}
  - {perform: write x = 2, client: c2, through: n2}
  - {end: collects_garbage}
  - {perform: read x, client: c1, result: 2}
check:
  - linearizable
  - invariants
  - invariant: leader-replaced
expect: pass
seeds: 1..10
