# Shipping is down for a second after the pivot. The orchestrator returns the stock, and cannot undo
# the charge.
sim: 1
scenario: give_up_after_pivot
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: give_up_after_pivot
  settings: {pivot: 2, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {crash: shipping, for: 1s}
  - {perform: add book 1, result: any}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
