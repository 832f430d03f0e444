# Paxos tolerates two of five servers being down, and with three down it blocks but loses nothing.
sim: 1
scenario: two_of_five_may_fail
about: >-
  Every server fails at some point, but more than two are never down for long. See Raptis,
  Distributed Systems for Practitioners, on Paxos with 2k + 1 servers.
nodes: {count: 5, run: paxos}
clients: {count: 2, timeout: 2s}
time: {run: 60s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {crash: n1, id: down1}
  - {crash: n2, id: down2}
  - {wait: 1s}
  - {perform: write x = 2, client: c1}
  - {crash: n3, id: down3}
  - {perform: read x, client: c2, result: fail}
  - {perform: write x = 3, client: c1, result: info}
  - {end: down1}
  - {wait: 1s}
  - {perform: read x, client: c2, result: any}
  - {perform: write x = 4, client: c1}
  - {end: down2}
  - {crash: n4}
  - {crash: n5}
  - {end: down3}
  - {wait: 1s}
  - {perform: read x, client: c2, result: 4}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
