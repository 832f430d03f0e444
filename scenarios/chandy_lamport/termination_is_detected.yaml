# The first snapshot after termination detects it, and no earlier snapshot does.
sim: 1
scenario: termination_is_detected
about: >-
  Processes do work and pass it on, so an idle process may become active again. Polling the
  processes one by one could find all of them idle while work is in flight. A snapshot includes that
  work.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: work, snapshot_every: 20ms..100ms}
network: {latency: 1ms..30ms, fifo: true}
time: {run: 3s, recover: 3s}
check:
  - invariants
  - invariant: stable-was-detected
  - invariant: detection-is-complete
expect: pass
seeds: 1..10
