# A lease survives when the leader's process is killed.
sim: 1
scenario: killed_leader_keeps_lease
about: >-
  c1 renews its lease through the follower n2. The dead leader refuses the forwarded keep-alive, so
  n2 soon sends it to the new leader. Observed in etcd 3.4.23, with the same timeouts.
nodes:
  count: 3
  run: etcd
  settings: {election_timeout: 1s..2s, consensus_heartbeat: 100ms, request_timeout: 7s, lease_ttl: 3s}
clients: {count: 1, timeout: 3s}
workload: {kind: lock}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 1s
  n2/random/election_timeout/1: 1500ms
  n3/random/election_timeout/1: 1800ms
time: {run: 20s, recover: 1s}
steps:
  - {wait: 2s}
  - {perform: acquire x, client: c1, through: n2}
  - {perform: write x = 1, client: c1, through: n2}
  - {wait: 400ms}
  - {kill: n1}
  - {wait: 10s}
  - {perform: write x = 2, client: c1, through: n2, result: ok}
check: [mutex, invariants]
expect: pass
seeds: 1..10
