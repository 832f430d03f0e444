# A participant that acknowledges a commit before syncing it cannot recover it after a crash.
sim: 1
scenario: commit_ack_without_sync
about: >-
  The broken variant omits the rule that the commit record is synced before it is acknowledged.
  After all acknowledgments the coordinator forgets the transaction, but the restarted participant
  is in doubt again.
nodes: {count: 3, run: two_phase_commit, variant: commit_ack_without_sync}
clients: {count: 4, timeout: 1s}
workload: {kind: list-append, rate: 10/s}
time: {run: 8s, recover: 2s}
faults:
  - {every: 50ms..500ms, random: [crash], for: 10ms..100ms, max_down: minority}
check:
  - invariant: no-reversal
expect: {violation: no-reversal}
seeds: 1..20
