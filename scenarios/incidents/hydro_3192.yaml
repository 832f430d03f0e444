# Two leaders that each remove a different server create two disjoint majorities.
sim: 1
scenario: hydro_3192
about: >-
  Hydro, 2026, found by its simulator: two leaders each remove a different one of four servers. Each
  leader counts only its three remaining servers, of which two are a majority. Two disjoint pairs,
  here n1 with n3 and n2 with n4, then commit different entries at the same log index. The missing
  rule has been known since 2015: a leader commits an entry of its own term before it changes the
  membership. Reported as github.com/hydro-project/hydro/pull/3192.
nodes:
  count: 4
  run: raft
  variant: members_change_before_own_commit
  settings: {election_timeout: 1s..3s}
clients: {count: 1, timeout: 1s}
workload: {kind: register, rate: 2/s, keys: 1}
time: {run: 30s, recover: 2s}
faults:  # the seed determines which nodes become leader, and when
  - {at: {role: leader}, isolate: trigger_node, for: 10s}
  - {at: {role: leader, count: 2}, partition: [[n1, n3], [n2, n4]]}
steps:
  - {wait: 3s}
  - {operator: remove, server: n2, result: any}
  - {operator: remove, server: n3, result: any}
check:
  - invariant: leader-completeness
expect: {violation: leader-completeness}
seeds: 1..1000
