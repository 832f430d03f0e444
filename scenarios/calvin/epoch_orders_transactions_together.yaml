# Transactions that arrive within one epoch are committed by one round of consensus.
sim: 1
scenario: epoch_orders_transactions_together
about: >-
  Three clients submit at the same time. See Thomson et al. 2012, section 3.1.
nodes: {count: 3, run: calvin}
clients: {count: 3, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {wait: 1s}
  - {begin: [append x 1, append y 1], client: c1}
  - {begin: [append y 2, append z 2], client: c2}
  - {begin: [append z 3, append x 3], client: c3}
  - {await: c1}
  - {await: c2}
  - {await: c3}
check:
  - invariants
  - invariant: epoch-was-shared
expect: pass
seeds: 1..10
