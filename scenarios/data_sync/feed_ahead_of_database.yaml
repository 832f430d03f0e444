# An invalidation arrives before its commit is visible, so a lease does not help.
sim: 1
scenario: feed_ahead_of_database
about: >-
  The commit of 2 waits for a synchronous standby, but CDC has already sent it. A read misses after
  the invalidation, and fills the cache with 1 under a valid lease.
nodes:
  count: 2
  run: data_sync
  settings: {sync: cdc, capture: flushed, standby_delay: 80ms, cache_fill: leased}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {begin: write x = 2, client: c1}
  - {wait: 40ms}
  - {perform: read x, client: c2, result: 1}
  - {await: c1}
  - {wait: 500ms}
  - {perform: read x, client: c1, result: any}
check:
  - invariants
expect: {violation: views-converge}
seeds: 1..3
