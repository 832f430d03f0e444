# Operations stay linearizable under all faults, while servers join and leave.
sim: 1
scenario: everything_at_once
about: >-
  Each seed draws a scheme. Faults affect the servers, the routers and the controller.
nodes:
  count: 4
  run: partitioning
  settings:
    scheme: [ring, range, modulo, ketama, jump, rendezvous, multi_probe, slots]
    members: 3
    sample_rows: 100
clients: {count: 4}
network: {loss: 1%, duplicate: 2%, reorder: 5%}
workload:
  kind: register
  keys: 12
  rate: 30/s
  operations: 1000
  mix: {read: 40%, write: 30%, cas: 20%, delete: 10%}
time: {run: 8s, recover: 3s}
faults:
  - {every: 200ms..1s, random: all, for: 100ms..600ms}
steps:
  - {wait: 1s}
  - {operator: add_node, node: n4}
  - {operator: remove_node, node: n2}
  - {operator: add_node, node: n2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..8
