# A participant that votes no releases the locks that it has already acquired.
sim: 1
scenario: no_vote_releases_locks
about: >-
  n1 stores x and z. It locks x and then finds that z has been overwritten.
nodes: {count: 2, run: spanner, settings: {rpc_timeout: 500ms}}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {hold: Prepare, from: n2, id: late}
  - {begin: [write y = 1, write x = 1, write z = 1], client: c1}
  - {until: {held: Prepare}}
  - {perform: [write z = 2], client: c2}
  - {end: late}
  - {await: c1, result: fail}
  - {perform: [write x = 2], client: c2}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
