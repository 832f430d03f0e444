# A primary that restarts and reads a stale view resumes the view that it led before.
sim: 1
scenario: restart_with_stale_view
about: >-
  The broken variant omits the rule that a restarted server reads the view through a read barrier.
  view_service1 is deposed without knowing it, and has missed the current view. n1 takes that view
  for a new one, and reuses the position of an update that it has lost.
nodes: {count: 3, run: primary_backup, variant: restart_with_stale_view}
clients: {count: 2, timeout: 3s}
network: {latency: 1ms}
disk: {sync: 5ms}
time: {run: 6s, recover: 2s}
override:  # view_service1 wins the first election
  view_service1/random/view_service.election_timeout/1: 160ms
  view_service2/random/view_service.election_timeout/1: 300ms
  view_service3/random/view_service.election_timeout/1: 300ms
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: all, from: view_service2, to: view_service1, nth: all}
  - {drop: all, from: view_service3, to: view_service1, nth: all}
  - {pause: view_service1, clocks: freeze, id: deposed}
  - {crash: n3, for: 10ms}
  - {wait: 1s}
  - {perform: write x = 2, client: c1, through: n1}
  - {begin: write x = 3, client: c1, through: n1}
  - {until: {delivered: Update, to: n2}}
  - {crash: c1}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {end: deposed}
  - {perform: write x = 4, client: c2, through: n1}
  - {perform: write x = 5, client: c2, through: n1}
check:
  - invariant: backups-match-primary
expect: {violation: backups-match-primary}
seeds: 1..10
