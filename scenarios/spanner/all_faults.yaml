# Clocks with bounded uncertainty give strict serializability under crashes and network faults.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, and
  message delay, loss, duplication and reordering. The clocks are skewed, but within their
  uncertainty.
nodes: {count: 4, run: spanner}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, offset: 5ms}
  - {node: n2, offset: -5ms}
  - {node: c1, offset: -5ms}
  - {node: c2, offset: 5ms}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, slow, loss, duplicate, reorder]
    lasts: 200ms..2s
    max_down: all
    timing: triggers
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..50
