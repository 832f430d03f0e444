# Changing the membership before committing in the current term can create disjoint majorities.
sim: 1
scenario: members_change_before_own_commit
about: >-
  The broken variant omits the rule that a leader commits an entry of its own term before it changes
  the membership (found in 2015, a year after Ongaro's dissertation). n1 starts to add n5, but the
  entry reaches no other server. n2 becomes leader and removes n1, so two of three servers are a
  majority. n1 returns and has three of five with n4 and n5.
nodes:
  count: 5
  run: raft
  variant: members_change_before_own_commit
  settings: {members: 4}
clients: {count: 2, timeout: 10s}
time: {run: 60s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet}
  - {drop: RequestVote, from: n3, nth: all}
  - {drop: RequestVote, from: n4, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: AppendEntries, from: n1, nth: all, id: mute}
  - {drop: AppendEntries, from: n2, to: n4, nth: all}
  - {drop: AppendEntries, from: n2, to: n5, nth: all}
  - {operator: add, server: n5, await: false}
  - {wait: 20ms}
  - {partition: [[n1], [n2, n3, n4, n5]], id: away}
  - {await: operator, result: fail}
  - {end: quiet}
  - {until: {role: leader, node: n2}}
  - {operator: remove, server: n1, await: false}
  - {wait: 4s}
  - {end: away}
  - {partition: [[n1, n4, n5], [n2, n3]]}
  - {end: mute}
  - {wait: 5s}
check:
  - invariants
expect: {violation: leader-completeness}
seeds: 1..10
