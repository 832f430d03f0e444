# A broker that acknowledges before its sync loses an event that the relay has confirmed.
sim: 1
scenario: ack_before_flush
about: >-
  The broker's disk is slow, and it loses power. The outbox is only as reliable as the broker's
  acknowledgment.
nodes:
  count: 2
  run: data_sync
  variant: ack_before_flush
  settings: {sync: outbox}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {stall: broker, id: busy}
  - {perform: write x = 1}
  - {wait: 90ms}
  - {crash: broker, disk: lose-unsynced, for: 100ms}
  - {end: busy}
check:
  - invariants
expect: {violation: changes-are-published}
seeds: 1..3
