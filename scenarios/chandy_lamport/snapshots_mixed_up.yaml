# Concurrent snapshots are wrong if their markers are not distinguished.
sim: 1
scenario: snapshots_mixed_up
about: >-
  The broken variant omits the rule that a marker belongs to the snapshot that it names. A process
  that is taking part in one snapshot does not notice the start of another.
nodes:
  count: 4
  run: chandy_lamport
  variant: snapshots_mixed_up
  settings: {initiators: 3, snapshot_every: 20ms..100ms}
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
expect: {violation: channels-are-exact}
seeds: 1..5
