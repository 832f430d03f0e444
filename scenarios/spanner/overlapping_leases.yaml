# A new leader that does not wait for the old lease lets the old leader serve a stale read.
sim: 1
scenario: overlapping_leases
about: >-
  The leader n1 is cut off while it holds a lease. The broken variant omits the rule that the
  leases of a shard are disjoint. See Corbett et al. 2012, section 4.1.1.
nodes: {count: 3, run: spanner, variant: overlapping_leases, settings: {shards: 1, lease: 2s}}
clients: {count: 2, timeout: 4s}
workload: {kind: rw-register}
time: {run: 10s, recover: 0s}
steps:
  - {perform: [write x = 1], client: c1}
  - {wait: 100ms}
  - {partition: [[n1, c2], [n2, n3, c1, time_master1, time_master2, time_master3]]}
  - {perform: [write x = 2], client: c1}
  - {perform: [read x], client: c2, through: n1, result: [1]}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
