# A commit decision that is chosen by consensus is unique under any mix of faults.
sim: 1
scenario: consensus_all_faults
about: >-
  Same faults as all_faults, with `protocol: consensus`.
nodes: {count: 4, run: atomic_commit, settings: {protocol: consensus}}
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
  - {every: 500ms..2s, random: [crash, pause, isolate], among: clients, for: 200ms..2s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..20
