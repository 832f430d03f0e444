# A new master takes an acknowledgment for its predecessor as proof of a flushed cache.
sim: 1
scenario: stale_epoch_accepted
about: >-
  c1 has acknowledged invalidation 1 of the old master. The fail-over event is invalidation 1 of the
  new master.
nodes: {count: 3, run: chubby, variant: stale_epoch_accepted, settings: {session_lease: 3s}}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 0s}
steps:
  - {perform: read x, client: c1, result: nil}
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {crash: leader}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
