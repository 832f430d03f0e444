# The failure that friday.txt shows.
sim: 1
nodes: {count: 5, run: raft, variant: commit_counts_old_terms, settings: {batch_max: 1}}
clients: {count: 3, timeout: 1s}
network: {latency: 5ms..30ms, loss: 5%}
workload: {kind: register, rate: 40/s, keys: 1, mix: {read: 20%, write: 80%, cas: 0%}}
time: {run: 8s, recover: 1s}
faults:
  - every: 50ms..300ms
    random: [isolate, partition, crash]
    for: 100ms..600ms
    max_down: minority
  - {at: 600ms, isolate: leader, for: 500ms}
  - {at: 1300ms, isolate: leader, for: 500ms}
  - {at: 2000ms, isolate: leader, for: 500ms}
  - {at: 2700ms, isolate: leader, for: 500ms}
  - {at: 3400ms, isolate: leader, for: 500ms}
  - {at: 4100ms, isolate: leader, for: 500ms}
  - {at: 4800ms, isolate: leader, for: 500ms}
  - {at: 5500ms, isolate: leader, for: 500ms}
  - {at: 6200ms, isolate: leader, for: 500ms}
  - {at: 6900ms, isolate: leader, for: 500ms}
check:
  - invariant: leader-completeness
seeds: 4..4
