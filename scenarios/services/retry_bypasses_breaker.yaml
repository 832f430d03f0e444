# In the example graph, n1 runs `api` and calls `db` on n2 and n3. Its breaker opens when two of
# four attempts have failed, but the retry loop is inside the breaker and goes on.
sim: 1
scenario: retry_bypasses_breaker
about: The circuit breaker wraps the retry loop, so it cannot stop a call that has begun.
nodes: {count: 3, run: services, variant: retry_bypasses_breaker}
time: {run: 2s, recover: 0s}
steps:
  - {perform: request x, result: ok}
  - {perform: request y, result: ok}
  - {kill: n2}
  - {kill: n3}
  - {perform: request x, result: fail}
check: [invariants]
expect: {violation: open-breaker-blocks-calls}
seeds: 1..5
