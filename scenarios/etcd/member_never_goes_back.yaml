# Serializable reads on one member see that member's acknowledged writes, also after a restart.
sim: 1
scenario: member_never_goes_back
about: >-
  A follower replies to a write only after it has applied it. A restarted member serves no read
  until it has rejoined the cluster.
nodes: {count: 3, run: etcd, settings: {reads: serializable}}
clients: {count: 1, timeout: 1s}
workload: {kind: register}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: write x = 1, client: c1, through: n3}
  - {perform: read x, client: c1, through: n3, result: 1}
  - {partition: [[n1, n2], [n3]], id: cut}
  - {crash: n3, for: 10ms}
  - {perform: read x, client: c1, through: n3, result: fail}
  - {end: cut}
  - {perform: read x, client: c1, through: n3, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..10
