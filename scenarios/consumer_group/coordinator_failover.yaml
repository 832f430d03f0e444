# The next group coordinator reloads the committed offsets from the offsets partition.
sim: 1
scenario: coordinator_failover
about: >-
  n1 processes a record. Then the coordinator crashes, and so does n1. The next coordinator expels
  n1, and n2 resumes after the record.
nodes:
  count: 2
  run: consumer_group
  settings: {commit: before}
clients: {count: 1, timeout: 2s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_written, node: n1}}
  - {crash: group.coordinator}
  - {crash: n1}
  - {await: c1}
  - {wait: 4s}
  - {perform: read x, client: c1, result: [3]}
check:
  - set
  - invariants
  - invariant: coordinator-changed
expect: pass
seeds: 1..10
