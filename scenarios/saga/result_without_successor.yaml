# The orchestrator saves the result of the first step, and crashes before it saves the second step.
# It resumes with nothing left to do. LangGraph JS 1.7.5 had a bug of this kind.
sim: 1
scenario: result_without_successor
nodes:
  ids: [stock, payment, shipping]
  run: saga
  variant: result_without_successor
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {begin: add book 1}
  - {until: {failpoint: step_logged, nth: 2}}
  - {crash: orchestrator, for: 100ms}
check: [{invariant: completed-or-compensated}]
expect: {violation: completed-or-compensated}
seeds: 1..5
