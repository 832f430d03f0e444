# Readers share a lock and its generation number, and a writer waits for all of them.
sim: 1
scenario: shared_and_exclusive_locks
nodes: {count: 3, run: chubby}
clients: {count: 3, timeout: 700ms}
workload: {kind: recipes}
time: {run: 4s, recover: 0s}
steps:
  - {perform: share x, client: c1, result: 1}
  - {perform: share x, client: c2, result: 1}
  - {perform: share x, client: c2, result: {fail: somebody else has it}}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c3, result: {fail: somebody else has it}}
  - {perform: release x, client: c2}
  - {perform: acquire x, client: c3, result: 2}
  - {perform: share x, client: c1, result: {fail: somebody else has it}}
check:
  - invariants
expect: pass
seeds: 1..5
