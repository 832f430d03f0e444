# A timestamp from a fast clock hides all other writes to a key until real time catches up.
sim: 1
scenario: fast_clock_shadows_a_key
about: >-
  The clock of n1 briefly jumps three seconds ahead, so a write through n1 gets a future timestamp.
  For three seconds, all writes through other nodes are acknowledged and discarded. After that, new
  writes take effect again.
nodes: {count: 3, run: lww_quorum}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 8s, recover: 3s}
faults:
  - {at: 2s, clock: n1, step: 3s}
  - {at: 2500ms, clock: n1, step: -3s}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
