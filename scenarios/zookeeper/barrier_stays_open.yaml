# A barrier lets a slow client pass even after the fast client has left.
sim: 1
scenario: barrier_stays_open
about: >-
  This is a ZooKeeper recipe. See Raptis, Distributed Systems for Practitioners, section on
  ZooKeeper.
nodes: {count: 3, run: zookeeper}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: members b, client: c1, result: []}
  - {begin: enter b 2, client: c1}
  - {wait: 500ms}
  - {pause: c1, id: slow}
  - {wait: 200ms}
  - {perform: enter b 2, client: c2}
  - {perform: release b, client: c2}
  - {end: slow}
  - {await: c1, result: ok}
check:
  - invariants
expect: pass
seeds: 1..10
