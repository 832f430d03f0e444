# With check-quorum, a leader that can send but not receive steps down.
sim: 1
scenario: one_way_partition_deposes_leader
about: >-
  Messages from n1 arrive, but the responses are lost, so no follower starts an election and n1
  cannot commit. n1 steps down because no majority responds (Ongaro's dissertation, section 6.2),
  and another server takes over.
nodes:
  count: 5
  run: raft
  settings: {pre_vote: on, check_quorum: on}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
steps:
  - {wait: 2s}
  - {operator: transfer, to: n1}
  - {one_way: {from: [n2, n3, n4, n5], to: [n1]}}
check:
  - linearizable
  - invariants
  - available: {served_within: 2s}
expect: pass
seeds: 1..20
