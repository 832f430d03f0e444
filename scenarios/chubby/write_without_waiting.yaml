# A write that does not wait for its invalidations completes while a client caches the old contents.
sim: 1
scenario: write_without_waiting
nodes: {count: 3, run: chubby, variant: write_without_waiting}
clients: {count: 2, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {hold: Lease, to: c1, nth: all}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
