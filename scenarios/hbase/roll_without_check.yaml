# A server is rolling its log when its session expires. It creates the new log after the master has
# listed the old ones, and serves a client that has cached its address.
sim: 1
scenario: roll_without_check
nodes:
  count: 3
  run: hbase
  variant: roll_without_check
  settings: {roll_after: 2, session_timeout: 400ms}
clients: {count: 2, timeout: 5s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {hold: Open, from: n2, nth: all, id: slow}
  - {perform: write x = 2, client: c1}
  - {drop: Ping, from: n2, nth: all}
  - {drop: Response, to: n2, nth: all}
  - {until: {failpoint: region_opened, node: n3}}
  - {end: slow}
  - {wait: 100ms}
  - {perform: write x = 3, client: c1}
check: [invariants]
expect: {violation: old-server-is-fenced}
seeds: 1..3
