# A restarted server that forgets the lease it granted supports a new leader too early.
sim: 1
scenario: restart_forgets_lease
about: >-
  The broken variant omits the rule that a restarted server makes no promise for one lease duration.
  The leader is partitioned from two servers, which restart and continue without it.
nodes: {count: 3, run: paxos, variant: restart_forgets_lease, settings: {lease: 4s}}
clients: {count: 2, timeout: 8s}
override:
  n1/random/leader_timeout/1: 10ms
time: {run: 60s, recover: 2s}
steps:
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {partition: [[n1, c1], [n2, n3, c2]], id: cut}
  - {crash: n2, id: down2}
  - {crash: n3, id: down3}
  - {end: down2}
  - {end: down3}
  - {until: {role: leader}}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
