# The response to a charge is lost, and the retry charges the card again.
sim: 1
scenario: step_not_idempotent
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: step_not_idempotent
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {drop: Response, from: payment, nth: 1}
  - {perform: add book 1}
check: [{invariant: effects-happen-once}]
expect: {violation: effects-happen-once}
seeds: 1..5
