# A node that does not refute suspicion is considered dead forever after a temporary partition.
sim: 1
scenario: no_refutation
about: >-
  The broken variant omits the rule that a node announces that it is alive when it learns that it is
  suspected.
nodes: {count: 3, run: gossip, variant: no_refutation}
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
