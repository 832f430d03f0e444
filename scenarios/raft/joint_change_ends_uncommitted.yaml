# Leaving joint consensus before the joint configuration is committed creates disjoint majorities.
sim: 1
scenario: joint_change_ends_uncommitted
about: >-
  The broken variant omits the rule that both majorities commit the joint configuration before the
  new members decide alone (Ongaro's dissertation, section 4.3). n1 has appended both configuration
  entries and n4 has received them, but n2 and n3 know of no change.
nodes:
  count: 4
  run: raft
  variant: joint_change_ends_uncommitted
  settings: {members: 3}
clients: {count: 1, timeout: 10s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {partition: [[n1, n4], [n2, n3]]}
  - {operator: replace, server: n3, by: n4, await: false}
  - {wait: 100ms}
  - {end: quiet}
  - {until: {role: leader, node: n2}}
  - {wait: 1s}
check:
  - invariants
expect: {violation: leader-completeness}
seeds: 1..10
