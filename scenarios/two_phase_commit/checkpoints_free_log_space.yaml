# Checkpoints let a small log serve any number of transactions.
sim: 1
scenario: checkpoints_free_log_space
about: >-
  Each log holds the two records of one transaction, so the second transaction commits only because
  a checkpoint has freed them. n2 then recovers x from its checkpoint.
nodes:
  count: 3
  run: two_phase_commit
  settings: {roles: separate, checkpoint_interval: 100ms, log_max: 2}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 2]}
  - {wait: 300ms}
  - {perform: [write x = 3, write y = 4]}
  - {wait: 300ms}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 300ms}
  - {perform: [read x, read y], result: [3, 4]}
check:
  - strict-serializable
  - invariants
  - invariant: checkpoint-taken
  - invariant: recovered-from-checkpoint
expect: pass
seeds: 1..5
