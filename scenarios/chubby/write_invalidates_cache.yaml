# A repeated read needs no master, and a write invalidates the cached copy before it completes.
sim: 1
scenario: write_invalidates_cache
about: >-
  The absence of a file is cached too.
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 600ms}
time: {run: 3s, recover: 0s}
steps:
  - {perform: read x, client: c1, result: nil}
  - {perform: read x, client: c1, result: nil}
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {perform: read x, client: c1, result: 1}
  - {perform: cas x 1 -> 2, client: c2}
  - {perform: read x, client: c1, result: 2}
  - {perform: delete x, client: c1}
  - {perform: read x, client: c2, result: nil}
check:
  - linearizable
  - invariants
  - invariant: read-from-cache
expect: pass
seeds: 1..5
