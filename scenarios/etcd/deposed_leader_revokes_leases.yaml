# A leader that resumes after a pause revokes a lease that its successor has been renewing.
sim: 1
scenario: deposed_leader_revokes_leases
about: >-
  All its timers have expired. The broken variant forwards the revocation to the new leader.
  Reported as github.com/etcd-io/etcd/issues/15247.
nodes: {count: 3, run: etcd, variant: deposed_leader_revokes_leases}
clients: {count: 1, timeout: 2s}
workload: {kind: lock}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: acquire x, client: c1}
  - {wait: 200ms}
  - {pause: n1, id: stalled}
  - {wait: 3s}
  - {end: stalled}
  - {wait: 1s}
check: [invariants]
expect: {violation: lease-lasts-its-ttl}
seeds: 1..10
