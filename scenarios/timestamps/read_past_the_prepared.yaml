# A reader that ignores prepared transactions sees only part of a transaction.
sim: 1
scenario: read_past_the_prepared
about: >-
  The broken variant omits the rule that a read waits for any prepared transaction that may still
  commit below the read timestamp. See Raptis, Distributed Systems for Practitioners, on safe time
  in the section on Spanner.
nodes: {count: 4, run: timestamps, variant: read_past_the_prepared}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: reads-bind
expect: {violation: reads-bind}
seeds: 1..20
