# A fencing token stops a stale lock holder, because the file has already seen a greater token.
sim: 1
scenario: stale_holder_is_fenced_off
about: >-
  c1 holds the lock when its machine is suspended, which also stops its clock. c2 acquires the lock
  and writes. When c1 resumes, its lease still looks valid to it, but the file has seen token 2.
nodes: {count: 2, run: lease_lock, settings: {lease: 1s}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
check:
  - mutex
  - invariants
expect: pass
