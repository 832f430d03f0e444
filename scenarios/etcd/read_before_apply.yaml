# A follower that does not wait for its read index serves a stale value.
sim: 1
scenario: read_before_apply
about: >-
  The leader's confirmation says only how far the follower must apply its log (Ongaro's
  dissertation, section 6.4).
nodes: {count: 3, run: etcd, variant: read_before_apply}
clients: {count: 2, timeout: 500ms}
workload: {kind: register}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: AppendEntries, from: n1, to: n3, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: any}
check: [linearizable]
expect: {violation: LIN001}
seeds: 1..10
