# A holder is paused past the end of its lease, and resumes when its successor's token may have been lost.
# Then the lock server restarts during a lease.
sim: 1
nodes: {count: 2, run: lease_lock}
clients: {count: 3, timeout: 3s}
workload: {kind: lock}
time: {run: 12s, recover: 1s}
steps:
  - {perform: acquire x, client: c1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2}
  - {perform: write x = 2, client: c2}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 100ms}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: any}
  - {wait: 2s}
  - {perform: acquire x, client: c2}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {wait: 50ms}
  - {perform: acquire x, client: c3, result: any}
