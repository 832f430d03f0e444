# Two-phase majority reads and writes are linearizable without a leader.
sim: 1
scenario: quiet_register
about: >-
  There are no faults. Clients contact all five replicas and proceed after the first three
  responses.
nodes: {count: 5, run: abd}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 1s}
check:
  - linearizable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
