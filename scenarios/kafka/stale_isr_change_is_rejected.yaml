# The controller rejects a stale request to change the in-sync set, even from the same leader.
sim: 1
scenario: stale_isr_change_is_rejected
about: >-
  The request names n1 and n2. By the time it arrives, n2 has fallen behind and lacks acknowledged
  records.
nodes: {count: 3, run: kafka, settings: {partitions: 1, flush: always}}
clients: {count: 1, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {hold: AlterPartition, from: n1, nth: 1, id: late}
  - {drop: Fetch, from: n3, nth: all}
  - {perform: send x 2, client: c1, through: n1}
  - {drop: Fetch, from: n2, nth: all}
  - {perform: send x 3, client: c1, through: n1}
  - {perform: send x 4, client: c1, through: n1}
  - {crash: n1}
  - {end: late}
  - {wait: 1s}
check:
  - invariants
expect: pass
seeds: 1..10
