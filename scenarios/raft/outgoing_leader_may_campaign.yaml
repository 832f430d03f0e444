# A leader that is being replaced may stand for election until its removal is committed.
sim: 1
scenario: outgoing_leader_may_campaign
about: >-
  n1 commits the joint configuration and appends the new one, which n2 does not receive. n2 starts
  an election and deposes n1, but needs its vote and has the shorter log. Only n1 can be elected.
  `sim fuzz raft` found that n1 no longer campaigned, so that the cluster stayed without a leader.
nodes: {count: 2, run: raft, settings: {members: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1}
  - {wait: 100ms}
  - {operator: replace, server: n1, by: n2, await: false}
  - {until: {failpoint: committed_before_reply, node: n1}}
  - {drop: AppendEntries, nth: all, id: lost}
  - {until: {role: follower, node: n1}}
  - {end: lost}
  - {await: operator, result: any}
  - {perform: read x, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
