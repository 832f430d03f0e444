# A charge never arrives. Its compensation refunds it anyway.
sim: 1
scenario: compensate_missing_step
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: compensate_missing_step
  settings: {attempts: 1, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {drop: Execute, to: payment, nth: all}
  - {perform: add book 1, result: {fail: a step timed out}}
check: [{invariant: effects-happen-once}]
expect: {violation: effects-happen-once}
seeds: 1..5
