# With the steps reordered, the credit follows the pivot. It is retried instead of compensated, so
# no client sees money that disappears.
sim: 1
scenario: credit_after_pivot
nodes:
  ids: [payment, balance]
  run: saga
  settings: {pivot: 1, check_isolation: on, rejections: 0%}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: payment}
  - {hold: Execute, to: payment, nth: 1, for: 100ms}
  - {begin: add alice 50, client: c1}
  - {wait: 30ms}
  - {perform: read alice, client: c2, through: balance, result: 0}
  - {await: c1, result: {fail: rejected}}
  - {operator: reject, at: balance}
  - {perform: add alice 50, client: c1}
  - {perform: read alice, client: c2, through: balance, result: 50}
check: [invariants]
expect: pass
seeds: 1..5
