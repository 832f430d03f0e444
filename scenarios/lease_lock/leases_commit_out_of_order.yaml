# Tokens increase and leases survive a crash, although concurrent leases are committed in any order.
sim: 1
scenario: leases_commit_out_of_order
about: >-
  After a pause, the server handles requests for several locks at the same instant, and their
  records reach the log in any order. The table must keep the highest token, and each grant must
  wait for its own record.
nodes: {count: 2, run: lease_lock, settings: {lease: 300ms}}
clients: {count: 6, timeout: 1s}
disk: {sync: 5ms..20ms}
workload: {kind: lock, rate: 50/s, keys: 6}
time: {run: 10s, recover: 2s}
faults:
  - {every: 800ms, pause: n1, for: 400ms}
  - {every: 800ms..900ms, crash: n1, disk: lose-unsynced, for: 1ms}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..100
