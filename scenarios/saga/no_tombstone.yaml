# A charge is delayed until after its compensation, which had nothing to undo.
sim: 1
scenario: no_tombstone
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: no_tombstone
  settings: {attempts: 1, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {hold: Execute, to: payment, nth: all, id: delay}
  - {perform: add book 1, result: {fail: a step timed out}}
  - {end: delay}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
