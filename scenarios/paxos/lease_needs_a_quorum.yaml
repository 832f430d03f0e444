# A leader that reaches only one of four peers has no lease, however often that peer responds.
sim: 1
scenario: lease_needs_a_quorum
nodes: {count: 5, run: paxos, settings: {lease: 500ms}}
clients: {count: 2, timeout: 2s}
time: {run: 15s, recover: 0s}
override:
  n1/random/leader_timeout/1: 510ms
  n2/random/leader_timeout/1: 9s
  n3/random/leader_timeout/1: 3s
  n4/random/leader_timeout/1: 4s
  n5/random/leader_timeout/1: 5s
steps:
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {partition: [[n1, n2, c1], [n3, n4, n5, c2]]}
  - {until: {role: leader, node: n3}}
  - {perform: write x = 2, client: c2, through: n3}
  - {perform: read x, client: c1, through: n1, result: fail}
check:
  - invariants
expect: pass
seeds: 1..10
