# A transaction that loses its read locks with the leader cannot commit at the next one.
sim: 1
scenario: failover_aborts_lock_holder
about: >-
  c1 reads x under a lock, and the leader crashes. The new leader knows nothing of the lock and
  lets c2 change x. See Corbett et al. 2012, section 2.1.
nodes: {count: 3, run: spanner, settings: {shards: 1}}
clients: {count: 2, timeout: 3s, retries: false}
workload: {kind: list-append}
time: {run: 5s, recover: 0s}
steps:
  - {perform: [append x 1], client: c2}
  - {hold: Commit, from: c1, id: late}
  - {begin: [append x 2], client: c1}
  - {until: {held: Commit}}
  - {crash: leader}
  - {perform: [append x 3], client: c2}
  - {end: late}
  - {await: c1, result: fail}
  - {perform: [read x], client: c2, result: [[1, 3]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
