# Lease reads are stale if the leader's clock stops, as during a virtual machine migration.
sim: 1
scenario: lease_with_stopped_clock
about: >-
  The protocol is unmodified, but the fault violates the clock assumption of leases. The leader n1
  is migrated to another host. When it resumes, its clock shows that no time has passed.
nodes: {count: 3, run: raft, settings: {leases: on}}
clients: {count: 2, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {partition: [[n1], [n2, n3]]}
  - {pause: n1, clocks: freeze, id: moved}
  - {end: quiet}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {end: moved}
  - {perform: read x, client: c1, through: n1, result: any}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
