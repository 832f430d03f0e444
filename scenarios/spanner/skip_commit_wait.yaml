# Without commit wait, a later transaction on a slower clock is ordered before an earlier one.
sim: 1
scenario: skip_commit_wait
about: >-
  The broken variant omits the rule that a commit is acknowledged only after its timestamp has
  passed on every clock. n1 and n2 cannot reach the time masters, so their timestamps run ahead of
  those of n3. See Raptis, Distributed Systems for Practitioners, section on Spanner.
nodes: {count: 3, run: spanner, variant: skip_commit_wait}
clients: {count: 4, timeout: 2s}
faults:
  - {at: 500ms, drop: GetTime, from: n1, nth: all}
  - {at: 500ms, drop: GetTime, from: n2, nth: all}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
