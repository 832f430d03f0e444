# If validation and commit are not atomic, two conflicting transactions both validate and commit.
sim: 1
scenario: validate_then_commit
about: >-
  The broken variant omits the rule that no other transaction commits between a transaction's
  validation and its commit. See Raptis, Distributed Systems for Practitioners, section on
  optimistic concurrency control.
nodes:
  count: 1
  run: isolation
  variant: validate_then_commit
  settings: {isolation: optimistic_by_version}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: consistent-reads
expect: {violation: consistent-reads}
seeds: 1..20
