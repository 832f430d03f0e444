# A node that loses its read timestamps in a crash lets a transaction commit below them.
sim: 1
scenario: crash_forgets_reads
about: >-
  The broken variant omits the rule that a bound on the read timestamps is stored on disk. The run
  uses hybrid clocks, one of which is two seconds ahead.
nodes: {count: 4, run: spanner, variant: crash_forgets_reads, settings: {uncertainty: 0ms}}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: c1, offset: 2s}
faults:
  - {every: 300ms..1s, random: [crash], lasts: 50ms..100ms, max_down: all}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: snapshot-reads-are-stable
expect: {violation: snapshot-reads-are-stable}
seeds: 1..50
