# The payment service crashes between its commit and its event. No service continues the saga.
sim: 1
scenario: publish_without_outbox
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: publish_without_outbox
  settings: {coordination: choreography, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {begin: add book 1}
  - {until: {failpoint: committed, node: payment}}
  - {crash: payment, for: 100ms}
check: [{invariant: every-saga-ends}]
expect: {violation: every-saga-ends}
seeds: 1..5
