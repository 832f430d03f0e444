# A read in the past is served at once by a follower that lags behind.
sim: 1
scenario: stale_read_does_not_wait
about: >-
  The read is serializable but not strictly serializable: it misses the second write. See Corbett
  et al. 2012, section 4.1.
nodes: {count: 3, run: spanner, settings: {staleness: 500ms}}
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
  - strong-session-serializable
  - invariants
expect: pass
seeds: 1..10
