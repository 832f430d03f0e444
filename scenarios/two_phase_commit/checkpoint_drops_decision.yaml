# A checkpoint that is taken while a decision is being synced must include that decision.
sim: 1
scenario: checkpoint_drops_decision
about: >-
  The broken variant omits the rule that a checkpoint includes such decisions. With slow syncs and
  frequent checkpoints, the only copy is deleted with the old log. n2 commits, and the restarted
  coordinator presumes abort when n3 inquires.
nodes:
  count: 3
  run: two_phase_commit
  variant: checkpoint_drops_decision
  settings: {roles: separate, checkpoint_interval: 5ms}
disk: {sync: 20ms}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: Commit, to: n3}
  - {perform: [write x = 1, write y = 2]}
  - {until: {failpoint: old_log_deleted, node: n1}}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..5
