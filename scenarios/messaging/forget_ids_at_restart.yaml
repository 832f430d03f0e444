# A restarted broker rebuilds its ids from the queued messages, so it accepts the retry of a message
# that has already been consumed.
sim: 1
scenario: forget_ids_at_restart
nodes:
  count: 1
  run: messaging
  variant: forget_ids_at_restart
  settings: {dedup: both}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Confirm, nth: 1}
  - {begin: add x 5}
  - {wait: 100ms}
  - {kill: broker, for: 10ms}
  - {await: c1}
check: [invariants]
expect: {violation: enqueued-at-most-once}
seeds: 1..3
