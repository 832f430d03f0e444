# A live follower that stops fetching is removed from the in-sync set, and producers can continue.
sim: 1
scenario: lagging_follower_leaves_isr
about: >-
  Fetch requests wait at the leader (long polling), so the run needs few events. See Raptis,
  Distributed Systems for Practitioners, section on Kafka.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
clients: {count: 1, timeout: 2s}
time: {run: 6s, recover: 0s}
limits: {events: 2400}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {drop: Fetch, from: n3, nth: all}
  - {perform: send x 2, client: c1, through: n1}
  - {crash: n1}
  - {perform: send x 3, client: c1}
  - {perform: poll x, client: c1, result: any}
check:
  - kafka
  - invariants
  - invariant: leader-changed
expect: pass
seeds: 1..10
