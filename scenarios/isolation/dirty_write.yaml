# Releasing write locks early allows dirty writes: each of two transactions wins on one key.
sim: 1
scenario: dirty_write
about: >-
  The broken variant omits the rule that write locks are held until the transaction ends. Any serial
  execution would leave both lists in the same order. See Raptis, Distributed Systems for
  Practitioners, on dirty writes.
nodes:
  count: 1
  run: isolation
  variant: unlock_after_write
  settings: {isolation: read_uncommitted}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: list-append}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: Write, from: c1, nth: 2, id: late}
  - {begin: [append x 1, append y 1], client: c1}
  - {until: {held: Write, from: c1}}
  - {perform: [append x 2, append y 2], client: c2}
  - {end: late}
  - {await: c1}
  - {perform: [read x, read y], client: c2, result: [[1, 2], [2, 1]]}
check:
  - read-uncommitted
expect: {violation: read-uncommitted}
seeds: 1..10
