# An asynchronous send succeeds while the consumer is down, and takes effect later.
sim: 1
scenario: queue_outlasts_consumer
nodes:
  count: 1
  run: messaging
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n1, id: outage}
  - {perform: add x 5}
  - {perform: read x, result: nil}
  - {end: outage}
  - {wait: 1s}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
