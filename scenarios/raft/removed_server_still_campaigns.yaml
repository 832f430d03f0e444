# A leader whose own removal is uncommitted must campaign again, because no other server can win.
sim: 1
scenario: removed_server_still_campaigns
about: >-
  n2 lacks the removal entry, so it needs the vote of n1, which n1 refuses. See Ongaro's
  dissertation, figure 4.6.
nodes: {count: 2, run: raft}
clients: {count: 1, timeout: 3s}
override:
  n1/random/election_timeout/1: 100ms
time: {run: 15s, recover: 0s}
steps:
  - {wait: 1s}
  - {isolate: n1, id: cut}
  - {operator: remove, server: n1, await: false}
  - {wait: 50ms}
  - {crash: n1, for: 10ms}
  - {wait: 20ms}
  - {end: cut}
  - {perform: write x = 1, client: c1}
  - {await: operator, result: any}
check:
  - invariants
expect: pass
seeds: 1..10
