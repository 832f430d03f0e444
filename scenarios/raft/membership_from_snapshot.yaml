# A server that learns of its membership from a snapshot counts itself in quorums as leader.
sim: 1
scenario: membership_from_snapshot
about: >-
  n4 is isolated just before it is added, and receives the membership change in a snapshot.
nodes: {count: 4, run: raft, settings: {members: 3, snapshot_every: 1}}
clients: {count: 1, timeout: 1s}
override:
  n1/random/election_timeout/1: 100ms
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {isolate: n4, id: away}
  - {operator: add, server: n4}
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {perform: write x = 2, client: c1}
  - {wait: 100ms}
  - {end: away}
  - {wait: 1s}
  - {operator: transfer, to: n4}
  - {wait: 100ms}
  - {crash: n1}
  - {perform: write x = 3, client: c1, through: n4}
check:
  - invariants
expect: pass
seeds: 1..10
