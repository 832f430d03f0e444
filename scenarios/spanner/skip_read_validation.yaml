# If a wounded transaction still commits, one of two concurrent appends to a list is lost.
sim: 1
scenario: skip_read_validation
about: >-
  The broken variant omits the rule that a transaction prepares only if it has held its read locks
  since it read. See Raptis, Distributed Systems for Practitioners, on lost updates.
nodes: {count: 3, run: spanner, variant: skip_read_validation}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..20
