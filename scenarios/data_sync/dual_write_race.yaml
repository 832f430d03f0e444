# Two dual writes reach the database and the index in opposite orders.
sim: 1
scenario: dual_write_race
about: >-
  No machine fails and both writes succeed, but the index keeps the older value. See Raptis,
  Distributed Systems for Practitioners, figure 89.
nodes:
  count: 2
  run: data_sync
  settings: {sync: dual_write}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Put, from: n1, to: index, id: slow}
  - {begin: write x = 1, client: c1, through: n1}
  - {until: {held: Put}}
  - {perform: write x = 2, client: c2, through: n2}
  - {end: slow}
  - {await: c1}
check:
  - invariant: views-converge
expect: {violation: views-converge}
seeds: 1..3
