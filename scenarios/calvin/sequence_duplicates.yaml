# Without deduplication, a retried transaction executes twice.
sim: 1
scenario: sequence_duplicates
about: >-
  The broken variant omits the rule that a retried transaction keeps its first log position.
nodes: {count: 3, run: calvin, variant: sequence_duplicates}
clients: {count: 4, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: one-position-per-transaction
expect: {violation: one-position-per-transaction}
seeds: 1..20
