# The only participant of a transaction commits without a vote, and is never in doubt.
sim: 1
scenario: one_phase_does_not_block
about: >-
  The coordinator n1 crashes once its request has arrived at n2, which stores y. A read through n3
  finds y committed and unlocked.
nodes:
  count: 3
  run: two_phase_commit
  settings: {one_phase: on}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: CommitOnePhase}
  - {begin: [write y = 1], client: c1, through: n1}
  - {until: {held: CommitOnePhase}}
  - {deliver: CommitOnePhase}
  - {crash: n1}
  - {wait: 100ms}
  - {perform: [read y], client: c2, through: n3, result: [1]}
  - {await: c1, result: any}
check:
  - strict-serializable
  - invariants
  - invariant: one-phase-commit
expect: pass
seeds: 1..5
