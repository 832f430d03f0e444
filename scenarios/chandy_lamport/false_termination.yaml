# Without channel states, a snapshot reports termination while work is still in flight.
sim: 1
scenario: false_termination
about: >-
  The broken variant omits the rule that channels are recorded. All processes are idle and the
  channels are assumed empty, so the snapshot wrongly reports termination.
nodes:
  count: 2
  run: chandy_lamport
  variant: channels_not_recorded
  settings: {program: work, step_interval: 1ms..3ms, snapshot_every: 2ms..10ms}
network: {latency: 20ms..60ms, fifo: true}
time: {run: 3s, recover: 3s}
expect: {violation: detection-is-sound}
seeds: 1..5
