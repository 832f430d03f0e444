# Hybrid clocks keep transactions serializable regardless of clock error.
sim: 1
scenario: hybrid_all_faults
about: >-
  Like all_faults, with clocks that also step, drift and stop. There is no commit wait, and
  each client sees its own writes.
nodes: {count: 4, run: spanner, settings: {uncertainty: 0ms, consensus: [paxos, raft]}}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
check:
  - strong-session-serializable
  - invariants
expect: pass
seeds: 1..10
