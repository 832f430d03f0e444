# A subscriber that is down for longer than the retention period misses messages.
sim: 1
scenario: subscriber_outlasts_retention
nodes:
  count: 2
  run: messaging
  settings: {subscriptions: 2, retention: 1s}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n2, for: 2s}
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
