# Replacing a member in one step, without joint consensus, creates two disjoint majorities.
sim: 1
scenario: replace_without_joint_consensus
about: >-
  The broken variant omits the rule that every decision during a membership change needs a majority
  of both configurations (Ongaro's dissertation, section 4.3). n4 replaces n3. n1 and n4 are a
  majority of the new configuration, and n2 and n3 are a majority of the old one.
nodes:
  count: 4
  run: raft
  variant: replace_without_joint_consensus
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
