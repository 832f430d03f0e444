# A write that only one backup has acknowledged is lost when two servers crash.
sim: 1
scenario: two_crashes_lose_semi_synchronous_write
about: >-
  The protocol is unmodified. Only n1 and n2 have the last write, and both crash. n3 keeps running
  but lacks the write.
nodes: {count: 3, run: primary_backup, settings: {acknowledged_by: one}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: Update, from: n1, to: n3, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {perform: read x, client: c2, result: 1}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
