# A transaction with one writer still needs the votes of its read-only participants.
sim: 1
scenario: one_phase_ignores_readers
about: >-
  The broken variant omits the rule that only a sole participant may decide. Nothing confirms that
  n3 still holds the read lock on y.
nodes:
  count: 3
  run: two_phase_commit
  variant: one_phase_ignores_readers
  settings: {roles: separate, one_phase: on}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {perform: [read y, write x = 1]}
check:
  - invariant: commit-needs-every-yes
expect: {violation: commit-needs-every-yes}
seeds: 1..5
