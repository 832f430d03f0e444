# One order reserves the last book, so a second one is rejected. Then the first card is declined,
# and the book is not sold at all. See Raptis, Distributed Systems for Practitioners, on sagas.
sim: 1
scenario: last_item
nodes:
  ids: [stock, payment]
  run: saga
  settings: {stock: 1, check_isolation: on, rejections: 0%}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: payment}
  - {hold: Execute, to: payment, nth: 1, for: 100ms}
  - {begin: add book 1, client: c1}
  - {wait: 30ms}
  - {perform: add book 1, client: c2, result: {fail: rejected}}
  - {await: c1, result: {fail: rejected}}
check: [invariants]
expect: {violation: no-false-rejection}
seeds: 1..5
