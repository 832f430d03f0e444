# A balance is credited before the payment, which is then declined. Another client has seen the
# money in between.
sim: 1
scenario: credit_before_pivot
nodes:
  ids: [balance, payment]
  run: saga
  settings: {pivot: 2, check_isolation: on, rejections: 0%}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: payment}
  - {hold: Execute, to: payment, nth: 1, for: 100ms}
  - {begin: add alice 50, client: c1}
  - {wait: 30ms}
  - {perform: read alice, client: c2, through: balance, result: 50}
  - {await: c1, result: {fail: rejected}}
check: [invariants]
expect: {violation: no-dirty-read}
seeds: 1..5
