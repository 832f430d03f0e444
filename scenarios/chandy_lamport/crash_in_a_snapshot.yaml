# A process that crashes during a snapshot forgets the snapshot and records its state twice.
sim: 1
scenario: crash_in_a_snapshot
about: >-
  The algorithm does not tolerate crashes. A process repeatedly crashes for a short time. Markers
  sent to it are lost, and after the restart it behaves as if the snapshot had not begun.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: token, step_interval: 1ms..20ms, snapshot_every: 20ms..100ms}
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
faults:
  - {every: 200ms..500ms, random: [crash], for: 5ms..20ms}
expect: {violation: snapshots-complete}
seeds: 1..3
