# A participant that votes no releases the locks that it has already acquired.
sim: 1
scenario: no_vote_releases_locks
about: >-
  shard1 stores x and z. The transaction of c1 loses its read lock on z to an older one. It then
  locks x for its commit, finds that it has been wounded, and votes no. The abort does not reach
  shard1.
nodes: {count: 2, run: spanner, settings: {replicas: 1, rpc_timeout: 500ms}}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {hold: Commit, from: c2, id: older}
  - {begin: [write z = 2], client: c2}
  - {until: {held: Commit}}
  - {hold: PrepareCommit, from: n2, to: n1, id: late}
  - {drop: shard1.Finish, from: n2, nth: all}
  - {begin: [write y = 1, write x = 1, read z], client: c1}
  - {until: {held: PrepareCommit}}
  - {end: older}
  - {await: c2, result: ok}
  - {end: late}
  - {await: c1, result: fail}
  - {perform: [write x = 3], client: c1}
check:
  - invariants
expect: pass
seeds: 1..10
