# A client that cached the absence of a file does not see its creation.
sim: 1
scenario: absence_not_invalidated
nodes: {count: 3, run: chubby, variant: absence_not_invalidated}
clients: {count: 2, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: read x, client: c1, result: nil}
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: nil}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
