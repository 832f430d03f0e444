# A CRDT counter neither loses nor duplicates an increment under any mix of faults.
sim: 1
scenario: all_faults
about: >-
  The seed selects the faults: crashes that lose unsynced writes, partitions of every shape, pauses,
  clock faults, and message delay, loss, duplication and reordering. All nodes may be down at once.
  In the end, all nodes have the same sum and consider each other alive.
nodes: {count: 5, run: gossip}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: counter, rate: 10/s, keys: 2, subtract_max: 5, final_reads: all}
time: {run: 10s, recover: 8s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
check:
  - counter: {model: eventual}
  - invariants
expect: pass
seeds: 1..50
