# Without commit wait, a later transaction on a slower clock is ordered before an earlier one.
sim: 1
scenario: skip_commit_wait
about: >-
  The broken variant omits the rule that a commit is acknowledged only after its timestamp has
  passed on every clock. See Raptis, Distributed Systems for Practitioners, section on Spanner.
nodes: {count: 4, run: spanner, variant: skip_commit_wait}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, offset: 5ms}
  - {node: n2, offset: -5ms}
  - {node: c1, offset: -5ms}
  - {node: c2, offset: 5ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
