# Without fencing, a lock holder whose lease expired overwrites its successor's write.
sim: 1
scenario: writes_without_fence
about: >-
  The broken variant omits the rule that a file rejects a token smaller than the greatest token that
  it has seen.
nodes: {count: 2, run: lease_lock, variant: writes_without_fence, settings: {lease: 1s}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: ok}
check:
  - mutex
expect: {violation: MTX002}
