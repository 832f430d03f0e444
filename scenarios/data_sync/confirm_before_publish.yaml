# A relay that confirms a change before it publishes it loses the change in a crash.
sim: 1
scenario: confirm_before_publish
about: >-
  The message to the broker is lost, and the relay crashes before its retry. The row has already
  left the outbox.
nodes:
  count: 2
  run: data_sync
  variant: confirm_before_publish
  settings: {sync: outbox}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Publish, nth: 1}
  - {perform: write x = 1}
  - {until: {sent: Publish}}
  - {crash: relay, for: 100ms}
check:
  - invariants
expect: {violation: changes-are-published}
seeds: 1..3
