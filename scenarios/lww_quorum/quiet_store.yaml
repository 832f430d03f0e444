# With synchronized clocks, no faults and a single client, last-writer-wins is linearizable.
sim: 1
scenario: quiet_store
about: >-
  This is the baseline for the other scenarios. With one client, no two writes are concurrent.
nodes: {count: 5, run: lww_quorum}
clients: {count: 1, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 3, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 5s}
check:
  - linearizable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
