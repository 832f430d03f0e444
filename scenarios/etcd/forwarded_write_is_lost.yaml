# A write that a follower forwarded to a failed leader is lost, whereas a read is retried.
sim: 1
scenario: forwarded_write_is_lost
about: >-
  Both requests reach the follower n2 before it notices that the leader is gone. Observed in etcd
  3.4.23, with the same timeouts.
nodes:
  count: 3
  run: etcd
  settings: {election_timeout: 1s..2s, consensus_heartbeat: 100ms, request_timeout: 7s}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: register}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 1s
  n2/random/election_timeout/1: 1500ms
  n3/random/election_timeout/1: 1800ms
time: {run: 20s, recover: 1s}
steps:
  - {wait: 2s}
  - {perform: write x = 1, client: c1, through: n2}
  - {crash: n1}
  - {wait: 300ms}
  - {begin: write x = 2, client: c1, through: n2}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {await: c1, result: info}
  - {perform: read x, client: c2, through: n2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..10
