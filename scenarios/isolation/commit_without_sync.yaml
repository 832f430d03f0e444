# A commit that is acknowledged before it is synced is lost in a crash.
sim: 1
scenario: commit_without_sync
about: >-
  The broken variant omits the rule that a commit is synced before it is acknowledged.
nodes:
  count: 1
  run: isolation
  variant: commit_without_sync
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
faults:
  - {every: 500ms..1s, random: [crash], for: 100ms..300ms, max_down: all}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: acknowledged-commits-survive
expect: {violation: acknowledged-commits-survive}
seeds: 1..20
