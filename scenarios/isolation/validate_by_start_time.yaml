# Optimistic validation by start timestamp misses a conflicting transaction that started earlier.
sim: 1
scenario: validate_by_start_time
about: >-
  The broken variant omits the rule that a transaction is validated against all transactions that
  committed after it started, including those that started before it. See Raptis, Distributed
  Systems for Practitioners, section on optimistic concurrency control.
nodes:
  count: 1
  run: isolation
  variant: validate_by_start_time
  settings: {isolation: optimistic_by_time}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: consistent-reads
expect: {violation: consistent-reads}
seeds: 1..20
