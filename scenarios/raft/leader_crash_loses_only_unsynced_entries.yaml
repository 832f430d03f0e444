# A leader that crashes with unsynced log entries loses no acknowledged entry.
sim: 1
scenario: leader_crash_loses_only_unsynced_entries
about: >-
  Syncs are slow, so the leader can crash with entries that it has appended but not synced. A crash
  may lose all unsynced writes, but must not lose an acknowledged write.
nodes: {count: 3, run: raft}
clients: {count: 4, timeout: 1s}
disk: {sync: 2ms..20ms}
workload: {kind: register, rate: 15/s, keys: 2, mix: {read: 30%, write: 50%, cas: 20%}}
time: {run: 30s, recover: 5s}
faults:
  - {at: 5s, crash: leader, for: 1s, disk: lose-unsynced}
  - {at: 11s, crash: leader, for: 1s, disk: lose-unsynced}
  - {at: 17s, crash: leader, for: 1s, disk: random}
  - {at: 23s, crash: leader, for: 1s, disk: keep-unsynced}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
