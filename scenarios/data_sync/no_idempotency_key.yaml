# A retry without an idempotency key undoes a later write.
sim: 1
scenario: no_idempotency_key
about: >-
  The database's response to the first write is lost. The application retries after another client
  has written 2.
nodes:
  count: 2
  run: data_sync
  variant: no_idempotency_key
  settings: {sync: outbox}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Written, from: database, nth: 1}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 30ms}
  - {perform: write x = 2, client: c2, through: n2}
  - {await: c1}
check:
  - invariants
expect: {violation: write-applies-once}
seeds: 1..3
