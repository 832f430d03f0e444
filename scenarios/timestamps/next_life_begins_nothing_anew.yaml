# A coordinator that has restarted does not commit what its last life began.
sim: 1
scenario: next_life_begins_nothing_anew
about: >-
  n1 tells n2 that it knows nothing of the transaction. While that answer is on its way, the client
  asks again for the commit.
nodes: {count: 2, run: timestamps}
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
