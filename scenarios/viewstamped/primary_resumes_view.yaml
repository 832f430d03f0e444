# The backups commit a write that the primary loses. It then gives that number to another write.
sim: 1
scenario: primary_resumes_view
nodes: {count: 3, run: viewstamped, variant: primary_resumes_view}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {stall: n1, id: busy}
  - {perform: write x = 2, client: c1}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {end: busy}
  - {wait: 20ms}
  - {perform: write x = 3, client: c1}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: one-command-per-op}
seeds: 1..5
