# A repeated read needs no master, and a write invalidates the cached copy before it completes.
sim: 1
scenario: write_invalidates_cache
about: >-
  The absence of a file is cached too. The reads between drop and end cannot reach the master.
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 600ms}
time: {run: 3s, recover: 0s}
steps:
  - {perform: read x, client: c1, result: nil}
  - {drop: GetContents, nth: all, id: no_reads}
  - {perform: read x, client: c1, result: nil}
  - {end: no_reads}
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {drop: GetContents, nth: all, id: no_reads_again}
  - {perform: read x, client: c1, result: 1}
  - {end: no_reads_again}
  - {perform: cas x 1 -> 2, client: c2}
  - {perform: read x, client: c1, result: 2}
  - {perform: delete x, client: c1}
  - {perform: read x, client: c2, result: nil}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
