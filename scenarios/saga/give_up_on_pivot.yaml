# The pivot charges the card, but its response is lost. The orchestrator returns the stock, and
# cannot undo the charge.
sim: 1
scenario: give_up_on_pivot
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: give_up_on_pivot
  settings: {pivot: 2, attempts: 1, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {drop: Response, from: payment, nth: 1}
  - {perform: add book 1, result: any}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
