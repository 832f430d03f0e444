# A checkpoint that omits an in-doubt transaction breaks the promise of a yes vote.
sim: 1
scenario: checkpoint_drops_prepared
about: >-
  The broken variant omits the rule that a checkpoint includes the prepare records of in-doubt
  transactions.
nodes:
  count: 3
  run: two_phase_commit
  variant: checkpoint_drops_prepared
  settings: {roles: separate, checkpoint_interval: 100ms}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: Commit, to: n3, id: late}
  - {perform: [write x = 1, write y = 2]}
  - {until: {failpoint: old_log_deleted, node: n3}}
  - {crash: n3, disk: lose-unsynced, for: 10ms}
  - {end: late}
  - {wait: 1s}
check:
  - invariant: ack-implies-commit
expect: {violation: ack-implies-commit}
seeds: 1..5
