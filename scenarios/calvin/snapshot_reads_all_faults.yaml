# Reads that bypass the log see a consistent snapshot that includes all their client has seen.
sim: 1
scenario: snapshot_reads_all_faults
about: >-
  Same faults as all_faults, but a read-only transaction gets no log position. Nodes serve
  it at a position that they have already reached. See Raptis, Distributed Systems for
  Practitioners, section on FaunaDB.
nodes: {count: 3, run: calvin, settings: {reads: snapshot}}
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
seeds: 1..20
