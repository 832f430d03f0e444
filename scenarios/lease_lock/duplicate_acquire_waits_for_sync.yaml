# A duplicate lock request is not answered before the fencing token is synced.
sim: 1
scenario: duplicate_acquire_waits_for_sync
about: >-
  The duplicate arrives while the token is being written. If the server answered immediately, the
  crash would lose the token, and the restarted server would issue it to another client.
nodes: {count: 2, run: lease_lock}
clients: {count: 2, timeout: 1s}
network: {duplicate: 100%}
disk: {sync: 20ms}
workload: {kind: lock, keys: 1}
time: {run: 3s, recover: 1s}
faults:
  - {at: {sent: Grant}, crash: trigger_node, disk: lose-unsynced, for: 1ms}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
