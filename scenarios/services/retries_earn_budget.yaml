# In the example graph, a client may retry twice, plus once for every two calls. If retries count as
# calls, they pay for half of themselves.
sim: 1
scenario: retries_earn_budget
about: Each retry refills the budget that should limit it.
nodes: {count: 3, run: services, variant: retries_earn_budget}
time: {run: 2s, recover: 0s}
steps:
  - {perform: request x, result: ok}
  - {kill: n1}
  - {perform: request x, result: {fail: refused}}
  - {perform: request x, result: {fail: refused}}
  - {perform: request x, result: {fail: refused}}
check: [invariants]
expect: {violation: retries-within-budget}
seeds: 1..5
