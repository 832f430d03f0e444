# A leader serves reads within its lease without a message to its followers or a disk sync.
sim: 1
scenario: read_bound_avoids_syncs
about: >-
  The lease is a replicated bound on read timestamps. The leader n1 is cut off from its followers,
  so it cannot write to the log, but its lease has not yet expired.
nodes: {count: 3, run: spanner, settings: {shards: 1}}
clients: {count: 1, timeout: 10ms}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 1s}
  - {isolate: n1}
  - {perform: [read x], client: c1, through: n1, result: [nil]}
  - {wait: 200ms}
  - {perform: [read y], client: c1, through: n1, result: [nil]}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - strict-serializable
  - invariants
evidence: {operations: optional}  # The script tests that the reads are served.
expect: pass
seeds: 1..10
