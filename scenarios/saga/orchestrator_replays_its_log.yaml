# The orchestrator crashes during a step, and again during the rollback. It resumes from its log
# each time.
sim: 1
scenario: orchestrator_replays_its_log
nodes:
  ids: [stock, payment, shipping]
  run: saga
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: shipping}
  - {begin: add book 1}
  - {until: {failpoint: committed, node: payment}}
  - {crash: orchestrator, disk: lose-unsynced, for: 100ms}
  - {until: {failpoint: compensation_returned}}
  - {crash: orchestrator, disk: lose-unsynced, for: 100ms}
  - {await: c1, result: {fail: rejected}}
  - {perform: read book, through: stock, result: 0}
  - {perform: read book, through: payment, result: 0}
  - {perform: read book, through: shipping, result: 0}
check: [invariants]
expect: pass
seeds: 1..5
