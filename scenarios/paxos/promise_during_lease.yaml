# A server that supports a new leader during the old leader's lease causes stale reads.
sim: 1
scenario: promise_during_lease
about: >-
  The broken variant omits the rule that a server that has granted a lease makes no promise to
  another proposer until the lease expires.
nodes: {count: 3, run: paxos, variant: promise_during_lease, settings: {lease: 4s}}
clients: {count: 2, timeout: 8s}
override:
  n1/random/leader_timeout/1: 10ms
time: {run: 60s, recover: 2s}
steps:
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {partition: [[n1, c1], [n2, n3, c2]], id: cut}
  - {until: {role: leader}}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
