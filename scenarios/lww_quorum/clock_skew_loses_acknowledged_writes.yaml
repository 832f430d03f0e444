# With wall-clock timestamps, a write through a node whose clock is behind is silently lost.
sim: 1
scenario: clock_skew_loses_acknowledged_writes
about: >-
  A skew of one second is large for real clocks, and it is enough. Writes through n2 get older
  timestamps than the existing value. Every replica acknowledges them and keeps the existing value.
nodes: {count: 3, run: lww_quorum}
clients: {count: 3, timeout: 1s}
clocks:
  - {node: n2, offset: -1s}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
