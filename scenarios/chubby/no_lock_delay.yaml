# Without the lock-delay, a lock changes hands while a write of its crashed holder is in flight.
sim: 1
scenario: no_lock_delay
nodes: {count: 3, run: chubby, variant: no_lock_delay, settings: {lock_delay: 2s}}
clients: {count: 2, timeout: 5s}
workload: {kind: lock}
time: {run: 7s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {hold: WriteFile, from: c1, nth: 1, for: 2500ms}
  - {begin: write x = 1, client: c1}
  - {until: {held: WriteFile}}
  - {crash: c1}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {wait: 2s}
check:
  - invariants
expect: {violation: lock-delay-passes}
seeds: 1..5
