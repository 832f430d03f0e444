# Wound-wait breaks a deadlock across shards by aborting a prepared transaction at its coordinator.
sim: 1
scenario: older_wounds_prepared
about: >-
  The older transaction of c1 holds a read lock on x and needs y. The younger one of c2 is prepared
  on y and waits for x. Without the wound, both would wait until a lock timeout of five seconds.
  See Corbett et al. 2012, section 4.2.1.
nodes: {count: 3, run: spanner, settings: {rpc_timeout: 500ms}}
clients: {count: 2, timeout: 400ms, retries: false}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {hold: shard2.Read, from: c1, id: late}
  - {begin: [read x, read y, write z = 1], client: c1}
  - {until: {held: shard2.Read}}
  - {begin: [write x = 2, write y = 2], client: c2}
  - {until: {failpoint: shard2.prepare_logged}}
  - {end: late}
  - {await: c1, result: ok}
  - {await: c2, result: fail}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, 1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
