# No transaction commits below a timestamp that was read, even after the leader crashes.
sim: 1
scenario: read_bound_survives_crash
about: >-
  Same steps as crash_forgets_reads, with the correct protocol. The end of the lease is a
  replicated bound on the timestamps that were read.
nodes: {count: 3, run: spanner, settings: {uncertainty: 0ms}}
clients: {count: 2, timeout: 2s}
clocks:
  - {node: c1, offset: 2s}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [read z], client: c1, through: n1, result: [nil]}
  - {wait: 100ms}
  - {perform: [read x], client: c1, through: n1, result: [nil]}
  - {crash: n1}
  - {perform: [write x = 1], client: c2}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - invariants
expect: pass
seeds: 1..10
