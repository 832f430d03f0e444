# Optimistic validation by timestamp does not abort concurrent transactions on different keys.
sim: 1
scenario: disjoint_transactions_both_commit
about: >-
  c2 commits while the transaction of c1 is running, but writes no key that c1 has read. Retries are
  disabled, because they would hide an unnecessary abort.
nodes: {count: 1, run: isolation, settings: {isolation: optimistic_by_time, rpc_timeout: 500ms}}
clients: {count: 2, timeout: 1s, retries: false}
workload: {kind: rw-register}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 500ms}
  - {hold: Commit, from: c1, id: late}
  - {begin: [read x, write x = 1], client: c1}
  - {until: {held: Commit, from: c1}}
  - {perform: [read y, write y = 2], client: c2}
  - {end: late}
  - {await: c1}
  - {perform: [read x, read y], client: c2, result: [1, 2]}
check:
  - invariants
  - strict-serializable
expect: pass
seeds: 1..10
