# Three-phase commit stays atomic when crashes are the only faults.
sim: 1
scenario: three_phases_under_crashes
about: >-
  Participants and coordinators crash and restart. No message is delayed or lost, so a timeout
  always indicates a crash.
nodes: {count: 4, run: atomic_commit, settings: {protocol: three_phase}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
faults:
  - {every: 300ms..1500ms, random: [crash], for: 100ms..2s, max_down: all, timing: triggers}
  - {every: 300ms..1500ms, random: [crash], among: clients, for: 200ms..1s}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..20
