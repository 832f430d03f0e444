# Two services read the same queue, so they compete for each message instead of both getting it.
sim: 1
scenario: shared_queue
nodes:
  count: 2
  run: messaging
  variant: shared_queue
  settings: {subscriptions: 2}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
