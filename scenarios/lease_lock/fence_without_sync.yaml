# A file that loses its greatest fencing token in a crash accepts a write from a stale holder.
sim: 1
scenario: fence_without_sync
about: >-
  The broken variant omits the rule that the file server syncs the greatest token before it
  responds.
nodes: {count: 2, run: lease_lock, variant: fence_without_sync, settings: {lease: 1s}}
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
  - {perform: write x = 1, client: c1, result: ok}
check:
  - mutex
expect: {violation: MTX002}
