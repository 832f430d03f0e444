# With plain wall-clock timestamps, a write after a backward clock step loses to the older value.
sim: 1
scenario: wall_clock_timestamp
about: >-
  The broken variant omits the rule that a write's timestamp exceeds that of the node's current
  value. The client writes 2 and then reads 1. cojson 0.20.19 has the same behaviour.
nodes:
  count: 3
  run: gossip
  variant: wall_clock_timestamp
  settings: {type: register}
clients: {count: 1, timeout: 1s}
time: {run: 5s, recover: 4s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {clock: n1, step: -10s}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - invariant: writes-follow-observed-state
expect: {violation: writes-follow-observed-state}
seeds: 1..10
