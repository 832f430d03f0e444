# A prepare request that arrives after the abort takes no locks.
sim: 1
scenario: late_prepare_takes_no_locks
about: >-
  The coordinator gives up on shard2 and notifies it. No inquiry is due within the run, so y would
  stay locked if shard2 then voted yes.
nodes: {count: 9, run: sharded_store, settings: {consensus: [raft, paxos], in_doubt_timeout: 1m}}
clients: {count: 2, timeout: 5s}
workload: {kind: rw-register}
time: {run: 8s, recover: 0s}
steps:
  - {perform: [write x = 1, write y = 1], client: c1}
  - {wait: 100ms}
  - {hold: shard2.Lock, id: late}
  - {begin: [write x = 2, write y = 2], client: c1}
  - {until: {held: shard2.Lock}}
  - {crash: c1}
  - {wait: 1s}
  - {end: late}
  - {wait: 100ms}
  - {perform: [read y], client: c2, result: [1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..5
