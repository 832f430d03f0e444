# A follower that serves a read ahead of its safe time misses a commit.
sim: 1
scenario: follower_ignores_safe_time
about: >-
  The follower n3 has not yet learned of the second write. The broken variant omits the rule that a
  replica serves a read only at a timestamp that its log has reached. See Corbett et al. 2012,
  section 4.1.3.
nodes: {count: 3, run: spanner, variant: follower_ignores_safe_time}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1], client: c1}
  - {wait: 1s}
  - {hold: Learn, to: n3, id: lagging}
  - {perform: [write x = 2], client: c1}
  - {perform: [read x], client: c2, through: n3, result: [1]}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
