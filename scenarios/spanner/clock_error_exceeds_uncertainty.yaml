# A clock whose error exceeds its stated uncertainty breaks the real-time order of transactions.
sim: 1
scenario: clock_error_exceeds_uncertainty
about: >-
  The protocol is unmodified. The clock of n1 gains 200 ms between two polls, but TrueTime assumes
  at most 6 ms. See Raptis, Distributed Systems for Practitioners, on TrueTime in the section on
  Spanner.
nodes: {count: 3, run: spanner}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, drift: 200000ppm}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: external-consistency
expect: {violation: external-consistency}
seeds: 1..20
