# Without validation, a transaction updates a record that has moved, and other updates are lost.
sim: 1
scenario: skip_validation
about: >-
  The broken variant omits the rule that a reconnaissance read is repeated under locks. Same steps
  as dependent_transaction_restarts.
nodes: {count: 3, run: calvin, variant: skip_validation, settings: {transactions: dependent}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {hold: Submit, from: c1, id: late}
  - {begin: [append x 2], client: c1}
  - {until: {held: Submit}}
  - {perform: [append x 3], client: c2}
  - {end: late}
  - {await: c1}
  - {perform: [read x], client: c2, result: [[2]]}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
