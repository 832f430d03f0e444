# A restarted coordinator does not commit a transaction that its previous incarnation began.
sim: 1
scenario: restarted_coordinator_aborts_retry
about: >-
  n1 reports to n2 that it does not know the transaction. While that response is in flight, the
  client retries the commit.
nodes: {count: 2, run: spanner}
clients: {count: 1, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 5s, recover: 2s}
steps:
  - {wait: 1s}
  - {drop: Decide, nth: all}
  - {drop: Inquire, nth: all, id: unheard}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {until: {sent: Vote}}
  - {crash: n1, restart_after: 5ms}
  - {hold: Commit, id: again}
  - {until: {held: Commit}}
  - {hold: Known, to: n2, id: late}
  - {end: unheard}
  - {until: {held: Known}}
  - {end: again}
  - {wait: 30ms}
  - {end: late}
  - {await: c1, result: fail}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
