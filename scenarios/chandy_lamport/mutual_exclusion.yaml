# Lamport's mutual exclusion admits one process at a time, in every snapshot and between snapshots.
sim: 1
scenario: mutual_exclusion
about: >-
  Requests are ordered by Lamport timestamp, with ties broken by process. The snapshot algorithm
  applies here as to any program with FIFO channels.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: mutex, step_interval: 1ms..10ms}
network: {latency: 1ms..20ms, fifo: true}
time: {run: 4s, recover: 3s}
faults:
  - {every: 100ms..800ms, random: [pause, clock, slow, reorder], for: 50ms..500ms}
expect: pass
seeds: 1..10
