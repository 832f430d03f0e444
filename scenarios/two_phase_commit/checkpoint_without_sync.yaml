# A node that deletes its log before the checkpoint is durable loses committed data.
sim: 1
scenario: checkpoint_without_sync
about: >-
  The broken variant omits the rule that a checkpoint is synced before the old log is deleted.
nodes:
  count: 3
  run: two_phase_commit
  variant: checkpoint_without_sync
  settings: {roles: separate, checkpoint_interval: 100ms}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 2]}
  - {until: {failpoint: old_log_deleted, node: n2}}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
check:
  - invariant: stores-match-commits
expect: {violation: stores-match-commits}
seeds: 1..5
