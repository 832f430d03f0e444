# An observed-remove set keeps added elements and drops removed elements under any mix of faults.
sim: 1
scenario: set_all_faults
about: >-
  Same faults as all_faults. A write removes all elements that its node has observed and
  adds one element. A delete only removes the observed elements. Concurrent additions on other nodes
  survive both.
nodes: {count: 5, run: gossip, settings: {type: set}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload:
  kind: register
  rate: 10/s
  mix: {read: 30%, write: 50%, delete: 20%}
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
