# A fencing token that is issued before it is synced is issued again after a crash.
sim: 1
scenario: token_without_sync
about: >-
  The broken variant omits the rule that a token is synced before it is issued.
nodes: {count: 2, run: lease_lock, variant: token_without_sync}
clients: {count: 3, timeout: 2s}
workload: {kind: lock, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
faults:
  - {at: {sent: Grant, after: 1s}, crash: trigger_node, disk: lose-unsynced, for: 10ms}
check:
  - mutex
expect: violation
seeds: 1..10
