# Transactions on stale, per-client snapshots are still serializable.
sim: 1
scenario: client_snapshot_is_serializable
about: >-
  The broken variant omits the rule that a snapshot is taken when the transaction begins. A
  transaction sees only the state that its client already knew. This preserves serializability but
  not real-time order, as stale_balance shows.
nodes:
  count: 1
  run: isolation
  variant: stale_client_snapshot
  settings: {isolation: serializable_snapshot}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - serializable
expect: pass
seeds: 1..10
