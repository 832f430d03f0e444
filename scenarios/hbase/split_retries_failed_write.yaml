# The master cannot write the recovered edits of a crashed server, so it keeps that server's log.
sim: 1
scenario: split_retries_failed_write
nodes: {count: 3, run: hbase}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {drop: Packet, nth: all, id: unwritable}
  - {crash: n2}
  - {until: {failpoint: logs_read}}
  - {wait: 2500ms}
  - {end: unwritable}
  - {perform: read x, client: c2, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
