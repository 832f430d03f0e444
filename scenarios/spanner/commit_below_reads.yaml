# A transaction that commits below a timestamp that was already read changes a past snapshot.
sim: 1
scenario: commit_below_reads
about: >-
  The broken variant omits the rule that a commit timestamp exceeds every timestamp at which its
  keys were read. See Raptis, Distributed Systems for Practitioners, on safe time in the section on
  Spanner.
nodes: {count: 3, run: spanner, variant: commit_below_reads, settings: {uncertainty: 0ms}}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: c1, offset: 6ms}
  - {node: n1, offset: -6ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: snapshot-reads-are-stable
expect: {violation: snapshot-reads-are-stable}
seeds: 1..20
