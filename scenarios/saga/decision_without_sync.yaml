# The orchestrator refunds a charge that timed out, and crashes. On replay it calls the step again,
# gets the original response, and ships an order that is not paid. The AWS durable execution SDK
# 2.4.0 could likewise decide a race differently on replay.
sim: 1
scenario: decision_without_sync
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: decision_without_sync
  settings: {attempts: 1, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: read book, result: 0}
  - {drop: Response, from: payment, nth: 1}
  - {begin: add book 1}
  - {until: {failpoint: compensation_returned}}
  - {crash: orchestrator, disk: lose-unsynced, for: 100ms}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
