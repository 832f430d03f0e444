# No stale lock holder modifies a file, under any mix of server, client and network faults.
sim: 1
scenario: locks_all_faults
about: >-
  Clients queue for two locks with ephemeral znodes and use the znode's sequence number as a fencing
  token. They are paused for longer than their session timeout.
nodes: {count: 5, run: zookeeper}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: lock, rate: 20/s, keys: 2}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
  - every: 500ms..2s
    random: [pause, clock]
    among: clients
    for: 100ms..2s
    max_down: all
    timing: triggers
check:
  - mutex
  - invariants
expect: pass
seeds: 1..50
