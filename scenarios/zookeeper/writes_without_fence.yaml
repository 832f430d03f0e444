# Without fencing, a lock holder whose session expired overwrites its successor's write.
sim: 1
scenario: writes_without_fence
about: >-
  The broken variant omits the rule that a file rejects a token smaller than the greatest token that
  it has seen.
nodes: {count: 3, run: zookeeper, variant: writes_without_fence}
clients: {count: 2, timeout: 10s}
workload: {kind: lock}
time: {run: 20s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, id: collects_garbage}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2, result: ok}
  - {end: collects_garbage}
  - {perform: write x = 1, client: c1, result: ok}
check:
  - mutex
expect: {violation: MTX002}
seeds: 1..10
