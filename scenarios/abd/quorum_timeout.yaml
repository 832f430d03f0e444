# On a quorum timeout, a read fails, and so does a write that has not yet chosen its tag.
sim: 1
scenario: quorum_timeout
about: >-
  Messages of the first phase are dropped for two seconds, and later those of the second phase. The
  operation timeout is one second. A write that has chosen its tag is indeterminate, because any
  replica that received the value keeps it.
nodes: {count: 3, run: abd}
clients: {count: 2, timeout: 1s}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {drop: Query, nth: all, for: 2s}
  - {perform: read x, client: c1, result: fail}
  - {wait: 2s}
  - {drop: Query, nth: all, for: 2s}
  - {perform: write x = 1, client: c1, result: fail}
  - {wait: 2s}
  - {drop: Update, nth: all, for: 2s}
  - {perform: write x = 2, client: c1, result: info}
  - {wait: 2s}
  - {perform: write x = 3, client: c2, result: ok}
  - {perform: read x, client: c2, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
