# A barrier that only counts its members blocks a slow client after a fast client has left.
sim: 1
scenario: barrier_without_ready_znode
about: >-
  Same steps as barrier_stays_open.
nodes: {count: 3, run: zookeeper, variant: barrier_without_ready_znode}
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
  - {await: c1, result: info}
check:
  - invariants
expect: {violation: barrier-opens-for-all}
seeds: 1..10
