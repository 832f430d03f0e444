# Repeated restarts of a minority slow Raft down, but it stays safe and available.
sim: 1
scenario: minority_restarts_repeatedly
about: >-
  Up to two of five nodes crash every few seconds and recover from their disks.
nodes: {count: 5, run: raft}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 3}
time: {run: 30s, recover: 5s}
faults:
  - {every: 1s..3s, random: [crash], for: 500ms..2s, max_down: minority}
check:
  - linearizable
  - invariants
  - available: {at_least: 90%}
expect: pass
seeds: 1..10
