# A deposed master that keeps extending a lease keeps a stale cache alive.
sim: 1
scenario: deposed_master_extends
nodes: {count: 3, run: chubby, variant: deposed_master_extends}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {isolate: leader}
  - {perform: read y, client: c2, result: nil}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
