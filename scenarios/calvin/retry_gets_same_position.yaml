# A client that retries after losing the response with its log position gets the same position.
sim: 1
scenario: retry_gets_same_position
nodes: {count: 2, run: calvin}
clients: {count: 1, timeout: 1s}
workload: {kind: list-append}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 1s}
  - {drop: Ordered, nth: 1}
  - {perform: [append x 1], client: c1}
  - {perform: [read x], client: c1, result: [[1]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
