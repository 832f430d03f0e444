# A lock has one holder at a time, and fencing tokens increase from holder to holder.
sim: 1
scenario: quiet_locks
about: >-
  There are no faults. Three clients acquire two locks, write the protected files, and release the
  locks.
nodes: {count: 2, run: lease_lock}
clients: {count: 3, timeout: 1s}
workload: {kind: lock, rate: 20/s, keys: 2}
time: {run: 10s, recover: 1s}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..5
