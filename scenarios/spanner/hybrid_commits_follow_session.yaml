# With hybrid clocks, a client's commits are ordered even if they are in different shards.
sim: 1
scenario: hybrid_commits_follow_session
about: >-
  The clock of c1 is far ahead. Its read makes shard1 extend its lease and move its timestamps
  ahead. c1 passes its highest timestamp on to shard2, so c2 cannot see the second write without
  the first. See Kulkarni et al. 2014.
nodes: {count: 2, run: spanner, settings: {uncertainty: 0ms, replicas: 1, lease: 10s}}
clients: {count: 2, timeout: 1s}
clocks:
  - {node: c1, offset: 60s}
workload: {kind: rw-register}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [read x], client: c1, result: [nil]}
  - {perform: [write x = 1], client: c1}
  - {perform: [write y = 1], client: c1}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strong-session-serializable
  - invariants
expect: pass
seeds: 1..10
