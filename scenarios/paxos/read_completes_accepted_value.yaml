# A read that finds an accepted but unchosen value gets that value chosen before returning it.
sim: 1
scenario: read_completes_accepted_value
about: >-
  Cassandra's serial reads work the same way. Only n1 has accepted its own proposal when n2 asks n1
  for a promise. The commands of n2 are ordered after that proposal. See Raptis, Distributed Systems
  for Practitioners, on lightweight transactions in Cassandra.
nodes: {count: 3, run: paxos, settings: {proposers: any, leader_timeout: 1h}}
clients: {count: 3, timeout: 5s}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 0, client: c3}
  - {perform: read x, client: c1, through: n1, result: 0}
  - {perform: read x, client: c2, through: n2, result: 0}
  - {hold: Accept, from: n1, id: late}
  - {begin: cas x 0 -> 1, client: c1, through: n1}
  - {until: {held: Accept, from: n1, nth: 2}}
  - {wait: 20ms}
  - {drop: Prepare, from: n2, to: n3, nth: all, id: unheard}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {perform: cas x 0 -> 2, client: c2, through: n2, result: {fail: not the expected value}}
  - {end: unheard}
  - {end: late}
  - {await: c1}
  - {perform: read x, client: c3, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
