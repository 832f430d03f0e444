# Without deduplication, a retried transaction executes twice.
sim: 1
scenario: place_each_copy
about: >-
  The broken variant omits the rule that a retried transaction keeps its first log position.
nodes: {count: 4, run: calvin, variant: place_each_copy}
clients: {count: 4, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: one-place
expect: {violation: one-place}
seeds: 1..20
