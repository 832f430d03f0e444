# A strong read at a follower waits until the follower has caught up.
sim: 1
scenario: follower_waits_for_safe_time
about: >-
  The follower n3 has not yet learned of the second write. It asks the leader to advance the safe
  time, and answers when its log has reached the read timestamp. See Corbett et al. 2012, sections
  4.1.3 and 4.2.4.
nodes: {count: 3, run: spanner, settings: {lease: 10s}}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1], client: c1}
  - {wait: 1s}
  - {hold: Learn, to: n3, id: lagging}
  - {perform: [write x = 2], client: c1}
  - {begin: [read x], client: c2, through: n3}
  - {until: {sent: AdvanceSafeTime, from: n3}}
  - {until: {held: shard1.Learn}}
  - {end: lagging}
  - {until: {sent: Seen, from: n3}}
  - {await: c2, result: [2]}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
