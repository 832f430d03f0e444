# All replicas of a last-writer-wins register converge despite node, network and clock faults.
sim: 1
scenario: register_all_faults
about: >-
  Same faults as all_faults. Among concurrent writes, the later timestamp wins. A write
  always wins over the value that its node held.
nodes: {count: 5, run: gossip, settings: {type: register}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload:
  kind: register
  rate: 10/s
  mix: {read: 30%, write: 60%, delete: 10%}
  final_reads: all
time: {run: 10s, recover: 8s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
check:
  - invariants
expect: pass
seeds: 1..50
