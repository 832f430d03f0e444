# The orchestrator forgets a saga whose first step has run, and the client does not retry.
sim: 1
scenario: step_without_sync
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: step_without_sync
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s, retries: false}
time: {run: 4s, recover: 1s}
steps:
  - {perform: read book, result: 0}
  - {begin: add book 1}
  - {until: {failpoint: committed, node: stock}}
  - {crash: orchestrator, disk: lose-unsynced, for: 100ms}
check: [{invariant: every-saga-ends}]
expect: {violation: every-saga-ends}
seeds: 1..5
