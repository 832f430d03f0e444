# The card is charged, but the response is lost. The orchestrator takes the timeout for a failure,
# and compensates only the earlier step.
sim: 1
scenario: timeout_means_failure
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: timeout_means_failure
  settings: {attempts: 1, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {drop: Response, from: payment, nth: 1}
  - {perform: add book 1, result: {fail: a step timed out}}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
