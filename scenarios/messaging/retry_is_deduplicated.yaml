# The response to a payment is lost. The retry reaches another consumer, which finds its id in the
# database: the message is delivered twice and processed once.
sim: 1
scenario: retry_is_deduplicated
nodes:
  count: 2
  run: messaging
  settings: {transport: direct}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Confirm, nth: 1}
  - {perform: add x 5}
  - {perform: read x, result: 5}
check: [invariants, linearizable]
expect: pass
seeds: 1..3
