# The flush after a roll fails, so the server keeps the old log. After a crash, that log is
# replayed.
sim: 1
scenario: failed_flush_keeps_log
nodes: {count: 3, run: hbase, settings: {roll_after: 2}}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {hold: Open, from: n2, nth: 1, id: roll}
  - {perform: write x = 2, client: c1}
  - {drop: Packet, from: n2, nth: all}
  - {until: {held: Open}}
  - {end: roll}
  - {wait: 2500ms}
  - {crash: n2}
  - {perform: read x, client: c2, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
