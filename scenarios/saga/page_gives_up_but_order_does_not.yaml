# A service is down for longer than the clients wait. A read has no effects, and can be abandoned.
# An order that has passed its pivot completes although its client has left.
sim: 1
scenario: page_gives_up_but_order_does_not
nodes:
  ids: [stock, payment, shipping]
  run: saga
  settings: {pivot: 2, rejections: 0%}
clients: {count: 1, timeout: 1s}
time: {run: 4s, recover: 1s}
steps:
  - {crash: shipping, id: outage}
  - {perform: read book, through: shipping, result: {fail: timeout}}
  - {perform: add book 1, result: info}
  - {end: outage}
  - {wait: 500ms}
  - {perform: read book, through: shipping, result: 1}
check: [invariants]
expect: pass
seeds: 1..5
