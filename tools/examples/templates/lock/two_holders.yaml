# A pause longer than the lease results in two lock holders.
sim: 1
nodes: {count: 1, run: lock}
clients: {count: 2, timeout: 100ms}
time: {run: 5s, recover: 0s}
steps:
  - {perform: acquire x, client: c1}
  - {pause: c1, for: 2s}
  - {wait: 1s}
  - {perform: acquire x, client: c2}
check: [mutex]
expect: {violation: MTX001}
