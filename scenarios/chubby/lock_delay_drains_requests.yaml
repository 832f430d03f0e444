# The lock-delay protects a server that ignores sequencers from the late write of a crashed holder.
sim: 1
scenario: lock_delay_drains_requests
about: >-
  The write of c1 is delayed for longer than its session lasts, but not beyond the lock-delay.
nodes: {count: 3, run: chubby, variant: writes_without_fence, settings: {lock_delay: 2s}}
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
  - mutex
  - invariants
expect: pass
seeds: 1..5
