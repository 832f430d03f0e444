# A leader that resumes after a long pause discovers through ReadIndex that it was deposed.
sim: 1
scenario: paused_leader_wakes_deposed
about: >-
  The leader stops for two seconds, as in a garbage collection pause, while its clocks keep running.
  The other servers elect a new leader and accept writes. The old leader processes its queued
  messages when it resumes.
nodes: {count: 5, run: raft}
clients: {count: 5, timeout: 3s}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 30s, recover: 5s}
faults:
  - {at: 5s, pause: leader, for: 2s, clocks: run}
  - {at: 12s, pause: leader, for: 2s, clocks: freeze}
  - {at: 19s, pause: leader, for: 5s, clocks: run}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
