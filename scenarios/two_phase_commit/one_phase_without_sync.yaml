# A crash undoes a one-phase commit that was reported before it was synced.
sim: 1
scenario: one_phase_without_sync
about: >-
  The broken variant omits the rule that the participant syncs its commit record before it replies.
nodes:
  count: 3
  run: two_phase_commit
  variant: one_phase_without_sync
  settings: {roles: separate, one_phase: on}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1]}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
check:
  - invariant: no-reversal
expect: {violation: no-reversal}
seeds: 1..5
