# A participant that forgets a commit at a checkpoint makes an in-doubt peer abort.
sim: 1
scenario: checkpoint_drops_outcomes
about: >-
  The broken variant omits the rule that a checkpoint includes the outcomes of finished
  transactions. The coordinator is down, so n3 asks n2, which has committed and restarted.
nodes:
  count: 3
  run: two_phase_commit
  variant: checkpoint_drops_outcomes
  settings: {roles: separate, checkpoint_interval: 100ms}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: Commit, to: n3}
  - {perform: [write x = 1, write y = 2]}
  - {until: {failpoint: old_log_deleted, node: n2}}
  - {crash: n1}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..5
