# Without check-quorum, a leader that can send but not receive blocks a healthy majority.
sim: 1
scenario: one_way_partition_keeps_leader
about: >-
  The broken variant omits the rule that a leader steps down when no majority responds (Ongaro's
  dissertation, section 6.2). Messages from n1 arrive, but the responses are lost. No follower
  starts an election, and no request succeeds.
nodes:
  count: 5
  run: raft
  variant: leader_without_majority
  settings: {pre_vote: on, check_quorum: on}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
steps:
  - {wait: 2s}
  - {operator: transfer, to: n1}
  - {until: {role: leader, node: n1}}
  - {one_way: {from: [n2, n3, n4, n5], to: [n1]}}
check:
  - available: {served_within: 2s}
expect: {violation: AVL002}
seeds: 1..10
