# Two services share one table of processed ids, so the slower one drops each message as a
# duplicate.
sim: 1
scenario: shared_ids
nodes:
  count: 2
  run: messaging
  variant: shared_ids
  settings: {subscriptions: 2}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
