# Committing before or after processing keeps its delivery guarantee under any mix of faults.
sim: 1
scenario: either_order_all_faults
about: >-
  Same kinds of faults as all_faults, except disk wipes. The seed selects the commit order
  and the batch size.
nodes: {count: 3, run: consumer_group, settings: {commit: [before, after], batch_max: [3, 10]}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
  - {every: 2s..6s, loss: 100%, touching: any, for: 1s}
check:
  - invariants
expect: pass
seeds: 1..20
