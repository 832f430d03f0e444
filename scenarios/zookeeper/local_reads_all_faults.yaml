# Local reads may be stale but are sequentially consistent under any mix of faults.
sim: 1
scenario: local_reads_all_faults
about: >-
  Same faults as all_faults, with ZooKeeper's default local reads. Clients switch servers
  frequently and carry along the last transaction that they have seen.
nodes: {count: 5, run: zookeeper, settings: {reads: local}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
check:
  - sequential-consistency
  - invariants
expect: pass
seeds: 1..50
