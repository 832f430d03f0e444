# A new leader that ignores the old lease lets a transaction commit below an earlier read.
sim: 1
scenario: crash_forgets_reads
about: >-
  The run uses hybrid clocks, and that of c1 is two seconds ahead. The leader n1 serves a read
  under its lease and crashes. The broken variant omits the rule that its successor assigns
  timestamps above that lease.
nodes: {count: 3, run: spanner, variant: crash_forgets_reads, settings: {uncertainty: 0ms}}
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
  - invariant: snapshot-reads-are-stable
expect: {violation: snapshot-reads-are-stable}
seeds: 1..10
