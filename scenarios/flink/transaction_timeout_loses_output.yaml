# Exactly-once output needs a transaction timeout that is longer than any outage.
sim: 1
scenario: transaction_timeout_loses_output
about: >-
  The protocol is correct here. All workers are down for longer than the timeout, so Kafka aborts a
  transaction whose checkpoint is complete.
nodes:
  count: 3
  run: flink
  settings:
    parallelism: 1
    checkpoint_interval: 500ms
    window: 100ms
    timestamps: value
    out_of_orderness: 0s
    idle_timeout: 0s
    transaction_timeout: 1s
clients: {count: 1, timeout: 2s}
time: {run: 7s, recover: 500ms}
steps:
  - {wait: 1500ms}
  - {until: {failpoint: checkpoint_stored}}
  - {perform: add x 10}
  - {perform: add x 20}
  - {perform: add x 110}
  - {perform: add x 111}
  - {drop: NotifyComplete, nth: all}
  - {until: {failpoint: pre_committed}}
  - {until: {failpoint: checkpoint_stored}}
  - {crash: n1, for: 1500ms}
  - {crash: n2, for: 1500ms}
  - {crash: n3, for: 1500ms}
  - {wait: 3s}
  - {perform: read x, result: any}
check:
  - invariants
expect: {violation: at-least-once}
seeds: 1..3
