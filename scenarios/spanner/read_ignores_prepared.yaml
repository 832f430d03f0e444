# A reader that ignores prepared transactions sees only part of a transaction.
sim: 1
scenario: read_ignores_prepared
about: >-
  The broken variant omits the rule that a read waits for any prepared transaction that may still
  commit below the read timestamp. See Raptis, Distributed Systems for Practitioners, on safe time
  in the section on Spanner.
nodes: {count: 3, run: spanner, variant: read_ignores_prepared}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: snapshot-reads-are-stable
expect: {violation: snapshot-reads-are-stable}
seeds: 1..20
