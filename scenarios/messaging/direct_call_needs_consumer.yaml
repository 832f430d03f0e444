# A synchronous call cannot succeed while its receiver is down. Compare queue_outlasts_consumer.
sim: 1
scenario: direct_call_needs_consumer
nodes:
  count: 1
  run: messaging
  settings: {transport: direct}
clients: {count: 1, timeout: 500ms}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n1, id: outage}
  - {perform: add x 5, result: info}
  - {end: outage}
  - {perform: add x 5}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
