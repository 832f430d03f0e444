# A stale holder can neither write nor release the lock, even after the file server restarts.
sim: 1
scenario: fence_survives_restart
about: >-
  Same steps as fence_without_sync, with the correct protocol.
nodes: {count: 2, run: lease_lock, settings: {lease: 1s}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 100ms}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
  - {perform: release x, client: c1, result: {fail: the lease has run out}}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
