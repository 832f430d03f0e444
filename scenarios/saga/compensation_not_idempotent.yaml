# The response to a refund is lost, and the retry refunds the charge again.
sim: 1
scenario: compensation_not_idempotent
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: compensation_not_idempotent
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: shipping}
  - {drop: Response, from: payment, nth: 2}
  - {perform: add book 1, result: {fail: rejected}}
check: [{invariant: effects-happen-once}]
expect: {violation: effects-happen-once}
seeds: 1..5
