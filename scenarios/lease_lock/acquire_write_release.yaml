# A free lock is granted at once, excludes others, permits writes, and is free again after release.
sim: 1
scenario: acquire_write_release
about: >-
  The first grant is lost, and the retried request gets the same token.
nodes: {count: 2, run: lease_lock, settings: {lease: 2s}}
clients: {count: 2, timeout: 300ms}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 400ms}  # for the election
  - {drop: Grant, nth: 1}
  - {perform: acquire x, client: c1, result: 1}
  - {perform: acquire x, client: c2, result: {fail: somebody else has it}}
  - {perform: write x = 1, client: c1}
  - {perform: write x = 2, client: c1}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c2, result: 2}
check:
  - mutex
  - invariants
  - invariant: lock-changed-hands
expect: pass
seeds: 1..10
