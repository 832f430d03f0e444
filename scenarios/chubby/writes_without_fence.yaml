# Without sequencers, a suspended lock holder overwrites its successor's write.
sim: 1
scenario: writes_without_fence
nodes: {count: 3, run: chubby, variant: writes_without_fence}
clients: {count: 2, timeout: 4s}
workload: {kind: lock}
time: {run: 5s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {crash: files, disk: lose-unsynced, for: 10ms}
  - {hold: Lease, to: c1, nth: all}
  - {wait: 100ms}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: ok}
check:
  - mutex
expect: {violation: MTX002}
seeds: 1..5
