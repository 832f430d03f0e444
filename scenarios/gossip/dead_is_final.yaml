# If death is final, a node is never readmitted after a temporary partition.
sim: 1
scenario: dead_is_final
about: >-
  The broken variant omits the rule that a greater incarnation number overrides the death of a
  smaller one. The SWIM paper behaves like the variant: a node that is confirmed dead must join
  again.
nodes: {count: 3, run: gossip, variant: dead_is_final}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {wait: 3s}
  - {end: away}
check:
  - invariant: detector-accuracy
expect: {violation: detector-accuracy}
seeds: 1..10
