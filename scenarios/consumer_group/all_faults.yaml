# Committing output and offsets in one transaction gives exactly-once processing despite faults.
sim: 1
scenario: all_faults
about: >-
  The faults are crashes, pauses, clock faults, dead links, and message delay, loss, duplication and
  reordering. They affect consumers, brokers and controllers.
nodes: {count: 3, run: consumer_group, settings: {commit: with_output}}
clients: {count: 4, timeout: 1s}
workload: {kind: set, rate: 10/s, mix: {read: 10%, add: 90%}}
time: {run: 10s, recover: 8s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 500ms..2s
    random: [crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: all
    timing: triggers
  - {every: 2s..6s, loss: 100%, touching: any, for: 1s}
  - {every: 4s..12s, crash: member.any, disk: wipe, for: 100ms}
check:
  - set
  - invariants
expect: pass
seeds: 1..20
