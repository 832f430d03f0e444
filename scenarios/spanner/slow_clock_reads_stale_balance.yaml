# With hybrid clocks, a reader with a slow clock still sees the old balance after a withdrawal.
sim: 1
scenario: slow_clock_reads_stale_balance
about: >-
  One clock is half a second behind. A serial order exists, but it contradicts real time. See
  Raptis, Distributed Systems for Practitioners, figure 16.
nodes: {count: 3, run: spanner, settings: {uncertainty: 0ms}}
clients: {count: 3, timeout: 10s, retries: false}
clocks:
  - {node: c1, offset: -500ms}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {perform: [write x = 100], client: c2}
  - {wait: 1s}
  - {perform: [write x = 80], client: c2}
  - {perform: [read x], client: c1, result: [100]}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
