# The master cannot read the log of a crashed server. It assigns the region only when it can.
sim: 1
scenario: split_retries_failed_read
nodes: {count: 3, run: hbase}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {drop: Read, nth: all, id: unreadable}
  - {crash: n2}
  - {wait: 4s}
  - {end: unreadable}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
