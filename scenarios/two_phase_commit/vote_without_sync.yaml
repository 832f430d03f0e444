# A participant that votes yes before syncing its vote forgets the transaction in a crash.
sim: 1
scenario: vote_without_sync
about: >-
  The broken variant omits the rule that the prepare record is synced before a yes vote is sent. The
  coordinator commits, and the restarted participant has nothing to commit.
nodes: {count: 3, run: two_phase_commit, variant: vote_without_sync}
clients: {count: 4, timeout: 1s}
workload: {kind: list-append, rate: 20/s}
time: {run: 8s, recover: 2s}
faults:
  - {every: 10ms..100ms, random: [crash], for: 1ms..50ms, max_down: minority}
check:
  - invariant: ack-implies-commit
expect: {violation: ack-implies-commit}
seeds: 1..50
