# No transaction commits below a timestamp that was read, even after the node crashes.
sim: 1
scenario: read_bound_survives_crash
about: >-
  Same faults as crash_forgets_reads, with the correct protocol.
nodes: {count: 4, run: spanner, settings: {uncertainty: 0ms}}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: c1, offset: 2s}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
faults:
  - {every: 300ms..1s, random: [crash], lasts: 50ms..100ms, max_down: all}
check:
  - invariant: snapshot-reads-are-stable
expect: pass
seeds: 1..20
