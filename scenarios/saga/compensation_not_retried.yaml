# The only request for a refund is lost.
sim: 1
scenario: compensation_not_retried
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: compensation_not_retried
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: shipping}
  - {drop: Compensate, to: payment, nth: 1}
  - {perform: add book 1, result: {fail: rejected}}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
