# A leader that ignores min.insync.replicas acknowledges a record with one replica instead of two.
sim: 1
scenario: ignore_min_insync
about: >-
  The broken variant omits the rule that no record is acknowledged while fewer than
  min.insync.replicas replicas are in sync.
nodes:
  count: 3
  run: kafka
  variant: ignore_min_insync
  settings: {partitions: 1, min_insync: 2}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {crash: n2}
  - {crash: n3}
  - {perform: send x 2, client: c1, through: n1}
check:
  - invariant: min-insync-enforced
expect: {violation: min-insync-enforced}
seeds: 1..10
