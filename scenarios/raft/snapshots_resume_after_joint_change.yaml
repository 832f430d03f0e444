# A server that skips a snapshot of a joint configuration takes the later ones.
sim: 1
scenario: snapshots_resume_after_joint_change
about: >-
  A snapshot is due after every entry, but cannot store a joint configuration. The leader must take
  snapshots again when the change is over, or its log would grow without bound.
nodes: {count: 4, run: raft, settings: {members: 3, snapshot_every: 1}}
clients: {count: 1, timeout: 1s}
override:
  n1/random/election_timeout/1: 100ms
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {operator: replace, server: n3, by: n4}
  - {wait: 1s}
  - {begin: write x = 1, client: c1}
  - {until: {failpoint: snapshot_taken, node: n1}}
  - {wait: 100ms}
check:
  - invariants
expect: pass
seeds: 1..10
