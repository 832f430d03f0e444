# A repair ends as soon as the log is restored, without a further write or election.
sim: 1
scenario: idle_follower_is_repaired
about: >-
  A bit flips in the log of n3, which then restarts. The cluster is idle, so the log never grows
  beyond its old end. replicas-catch-up requires that the repair ends nevertheless.
nodes: {count: 3, run: raft}
time: {run: 10s, recover: 3s}
steps:
  - {operator: transfer, to: n1}
  - {perform: write x = 1}
  - {wait: 500ms}
  - {bit_flip: n3, file: log}
  - {crash: n3, for: 10ms}
check:
  - invariants
expect: pass
seeds: 1..10
