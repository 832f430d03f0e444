# A relay that remembers the last outbox id skips a transaction that commits late.
sim: 1
scenario: outbox_cursor
about: >-
  The write of x takes id 1 and is slow. The write of y takes id 2, commits first and is published.
  The relay never looks below id 2 again.
nodes:
  count: 2
  run: data_sync
  variant: outbox_cursor
  settings: {sync: outbox, transaction_time: 0s..200ms}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
override:
  database/random/transaction_time/1: 150ms
  database/random/transaction_time/2: 1ms
steps:
  - {begin: write x = 1, client: c1}
  - {wait: 10ms}
  - {perform: write y = 2, client: c2}
  - {await: c1}
check:
  - invariants
expect: {violation: changes-are-published}
seeds: 1..3
