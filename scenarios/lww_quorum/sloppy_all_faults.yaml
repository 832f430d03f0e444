# Sloppy quorums lose no writes and converge under any mix of faults.
sim: 1
scenario: sloppy_all_faults
about: >-
  The faults are those of all_faults.
nodes:
  count: 5
  run: lww_quorum
  settings: {order: siblings, w: 3, sloppy_quorum: on}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 2%, duplicate: 2%, reorder: 5%}
workload: {kind: register, rate: 10/s, keys: 3, mix: {read: 40%, write: 60%, cas: 0%}}
time: {run: 10s, recover: 8s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
check:
  - invariants
  - invariant: sloppy-write
expect: pass
seeds: 1..20
