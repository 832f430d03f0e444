# A compensation writes back the total that its step had read, and erases the order of c2.
sim: 1
scenario: restore_loses_update
nodes:
  ids: [stock, payment]
  run: saga
  settings: {compensation: restore, rejections: 0%}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {hold: Execute, to: payment, nth: 1, id: slow}
  - {begin: add book 1, client: c1}
  - {until: {held: Execute}}
  - {perform: add book 2, client: c2}
  - {operator: reject, at: payment}
  - {end: slow}
  - {await: c1, result: {fail: rejected}}
check: [invariants]
expect: {violation: no-lost-update}
seeds: 1..5
