# No leader is elected during a partitioned leader's lease, and its reads fail after the lease ends.
sim: 1
scenario: lease_delays_next_leader
about: >-
  n1 serves local reads only as long as the other servers honour its lease. They restart in the
  meantime and no longer know which server held the lease. See Raptis, Distributed Systems for
  Practitioners, section on Paxos in real life.
nodes: {count: 3, run: paxos, settings: {lease: 4s}}
clients: {count: 2, timeout: 8s}
override:
  n1/random/leader_timeout/1: 4100ms
  n2/random/leader_timeout/1: 4500ms
  n3/random/leader_timeout/1: 4800ms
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
  - {perform: read x, client: c1, through: n1, result: fail}
check:
  - invariants
expect: pass
seeds: 1..10
