# The saga continues without its optional voucher. When shipping fails, the rollback misses the
# charge that followed the caught failure. The Rivet workflow engine 3.0.0 had a bug of this kind.
sim: 1
scenario: rollback_skips_later_steps
nodes:
  ids: [stock, voucher, payment, shipping]
  run: saga
  variant: rollback_skips_later_steps
  settings: {optional_step: 2, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: voucher}
  - {operator: reject, at: shipping}
  - {perform: add book 1, result: {fail: rejected}}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
