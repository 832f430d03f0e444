# A restarted coordinator does not commit a transaction that it has reported as aborted.
sim: 1
scenario: restarted_coordinator_aborts_retry
about: >-
  n1 crashes before it decides. Asked by n2, it logs an abort. While that response is in flight,
  the client retries the commit.
nodes: {count: 2, run: spanner, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s, retries: false}
workload: {kind: rw-register}
time: {run: 5s, recover: 2s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {until: {failpoint: votes_collected}}
  - {crash: n1, for: 5ms}
  - {hold: Commit, id: again}
  - {hold: Decision, to: n2, id: late}
  - {until: {held: Decision}}
  - {end: again}
  - {await: c1, result: fail}
  - {end: late}
  - {perform: [read x, read y], client: c1, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
