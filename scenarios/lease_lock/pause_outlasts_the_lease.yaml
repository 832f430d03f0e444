# A lease alone does not give mutual exclusion, because a paused holder misses the expiry.
sim: 1
scenario: pause_outlasts_the_lease
about: >-
  c1 acquires the lock and is paused for longer than its lease. c2 acquires the lock. When c1
  resumes, both clients believe that they hold it.
nodes: {count: 2, run: lease_lock, settings: {lease: 1s}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, id: collects_garbage}
  - {perform: acquire x, client: c2, result: 2}
  - {end: collects_garbage}
check:
  - mutex: {model: mutex}
expect: {violation: MTX001}
