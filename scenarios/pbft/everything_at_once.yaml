# One replica keeps changing its Byzantine behavior, while all suffer crashes and network faults.
sim: 1
scenario: everything_at_once
nodes: {count: 4, run: pbft, settings: {checkpoint_every: [2, 4, 16]}}
clients: {count: 3}
workload: {kind: register, rate: 10/s, mix: {read: 40%, write: 30%, cas: 20%, delete: 10%}}
time: {run: 10s, recover: 4s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - {every: 500ms..1500ms, random: [byzantine], among: [n2], for: 500ms..2s}
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1s
    max_down: all
  - {at: 5s, corrupt: 2%, checksum: false, for: 2s}  # the signatures detect it
check: [linearizable, invariants]
expect: pass
seeds: 1..20
