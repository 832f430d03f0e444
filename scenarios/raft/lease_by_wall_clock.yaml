# A lease that is measured by the wall clock is extended when the clock is set back.
sim: 1
scenario: lease_by_wall_clock
about: >-
  The broken variant omits the rule that leases use a monotonic clock. The leader n1 is partitioned
  away, and then its wall clock is set back by ten seconds.
nodes: {count: 3, run: raft, variant: lease_by_wall_clock, settings: {leases: on}}
clients: {count: 2, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {partition: [[n1], [n2, n3]]}
  - {clock: n1, step: -10s}
  - {end: quiet}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: read x, client: c1, through: n1, result: any}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
