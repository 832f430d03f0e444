# A leader that resumes after another was elected does not answer a linearizable read.
sim: 1
scenario: deposed_leader_serves_no_read
about: >-
  It cannot confirm its leadership with a majority. Compare scenarios/incidents/etcd_741.yaml.
nodes: {count: 3, run: etcd}
clients: {count: 2, timeout: 1s}
workload: {kind: register}
override:  # n1 is the first leader
  n1/random/election_timeout/1: 150ms
  n2/random/election_timeout/1: 250ms
  n3/random/election_timeout/1: 300ms
time: {run: 10s, recover: 1s}
steps:
  - {wait: 1s}
  - {pause: n1, clocks: freeze, id: suspended}
  - {partition: [[n1], [n2, n3]]}
  - {wait: 1s}
  - {perform: write x = 1, client: c1, through: n2}
  - {end: suspended}
  - {perform: read x, client: c2, through: n1, result: fail}
  - {perform: read x, client: c2, through: n2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..10
