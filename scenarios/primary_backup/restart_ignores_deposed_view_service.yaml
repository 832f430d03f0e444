# A restarted server does not take its view from a deposed leader of the view service.
sim: 1
scenario: restart_ignores_deposed_view_service
about: >-
  Same steps as restart_with_stale_view, with the correct protocol.
nodes: {count: 3, run: primary_backup}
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
  - invariants
expect: pass
seeds: 1..10
