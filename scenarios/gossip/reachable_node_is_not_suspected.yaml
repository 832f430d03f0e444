# A node that at least one peer can still reach is never suspected.
sim: 1
scenario: reachable_node_is_not_suspected
about: >-
  The run is expected to be inconclusive, because there is never a suspicion to refute. See Raptis,
  Distributed Systems for Practitioners, on gossip failure detectors.
nodes: {count: 3, run: gossip}
clients: {count: 0}
time: {run: 3s, recover: 0s}
steps:
  - {drop: all, from: n1, to: n2, nth: all}
  - {drop: all, from: n2, to: n1, nth: all}
check:
  - invariant: suspicion-was-refuted
expect: inconclusive
seeds: 1..10
