# The next snapshot detects every deadlock, and no snapshot reports a false deadlock.
sim: 1
scenario: deadlock_is_detected
about: >-
  Each process acquires two locks held at other processes, one after the other and in any order. The
  wait-for graph is built from the snapshot and checked for cycles.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: locks, snapshot_every: 20ms..100ms}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 3s, recover: 3s}
check:
  - invariants
  - invariant: stable-was-detected
  - invariant: detection-is-complete
expect: pass
seeds: 1..10
