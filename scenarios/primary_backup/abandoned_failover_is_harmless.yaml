# If a failover is abandoned, the old primary continues and the stopped backups rejoin.
sim: 1
scenario: abandoned_failover_is_harmless
about: >-
  The same failure as in announce_uncommitted_view, with the correct protocol. n1 resumes before the
  next leader of the view service suspects it.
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
  - {begin: write x = 2, client: c2, through: n2}
  - {wait: 30ms}
  - {end: collects_garbage}
  - {perform: write x = 3, client: c1, through: n1}
  - {await: c2, result: any}
check:
  - invariants
  - invariant: server-rejoined
expect: pass
seeds: 1..10
