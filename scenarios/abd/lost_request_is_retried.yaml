# A client retransmits requests that did not reach a majority, in both phases, until it times out.
sim: 1
scenario: lost_request_is_retried
about: >-
  All messages of the first phase are dropped for 300 ms, and later all messages of the second
  phase. The operation timeout is two seconds.
nodes: {count: 3, run: abd}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {drop: Query, nth: all, for: 300ms}
  - {perform: write x = 1, client: c1}
  - {drop: Update, nth: all, for: 300ms}
  - {perform: write x = 2, client: c1}
  - {drop: Query, nth: all, for: 300ms}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
