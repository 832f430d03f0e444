# The order of c2 waits for the semantic lock on the last book, and gets the book when c1 fails.
sim: 1
scenario: last_item_with_semantic_lock
nodes:
  ids: [stock, payment]
  run: saga
  settings: {stock: 1, attempts: 1, semantic_lock: on, check_isolation: on, rejections: 0%}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: payment}
  - {hold: Execute, to: payment, nth: 1, for: 100ms}
  - {begin: add book 1, client: c1}
  - {wait: 30ms}
  - {perform: add book 1, client: c2}
  - {await: c1, result: {fail: rejected}}
  - {perform: add book 1, client: c1, result: {fail: rejected}}
check: [invariants]
expect: pass
seeds: 1..5
