# A client that uses its cache during the grace period misses a completed write.
sim: 1
scenario: cache_used_in_jeopardy
nodes: {count: 3, run: chubby, variant: cache_used_in_jeopardy}
clients: {count: 2, timeout: 3s}
time: {run: 3s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {isolate: c1}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
