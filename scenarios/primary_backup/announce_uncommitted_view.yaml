# If a view is announced before it is committed, two servers can lead views of the same number.
sim: 1
scenario: announce_uncommitted_view
about: >-
  The broken variant omits the rule that servers learn of a view only after the view service has
  committed it. n2 leads a view that is lost with the leader of the view service, and n1 then
  obtains another view with that number.
nodes: {count: 3, run: primary_backup, variant: announce_uncommitted_view}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {pause: n1, clocks: run, id: collects_garbage}
  - {drop: Copy, to: n1, nth: all}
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
  - invariant: one-view-per-number
expect: {violation: one-view-per-number}
seeds: 1..10
