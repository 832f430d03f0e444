# A node that a single other one still hears is never suspected.
sim: 1
scenario: one_witness_is_enough
about: >-
  Row P10. The run is inconclusive because nobody has a suspicion to refute.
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
