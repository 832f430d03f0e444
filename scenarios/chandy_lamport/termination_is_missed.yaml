# If processes record their state only once, termination is never detected.
sim: 1
scenario: termination_is_missed
about: >-
  The broken variant omits the rule that each snapshot records the current state. The computation
  terminated before the snapshot began, so the snapshot must report termination, but it does not.
nodes:
  count: 4
  run: chandy_lamport
  variant: records_once
  settings: {program: work, snapshot_every: 20ms..100ms}
network: {latency: 1ms..30ms, fifo: true}
time: {run: 3s, recover: 3s}
check:
  - invariant: detection-is-complete
expect: {violation: detection-is-complete}
seeds: 1..5
