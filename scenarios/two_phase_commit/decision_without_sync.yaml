# A coordinator that announces a commit before syncing it reports an abort after a crash.
sim: 1
scenario: decision_without_sync
about: >-
  The broken variant omits the rule that the commit record is synced before it is announced. One
  participant has committed. Another missed the message and asks the restarted coordinator, which
  has no record of the transaction.
nodes:
  count: 3
  run: two_phase_commit
  variant: decision_without_sync
  settings: {roles: separate}
clients: {count: 3, timeout: 1s}
network: {loss: 5%}
workload: {kind: list-append, rate: 10/s}
time: {run: 8s, recover: 2s}
faults:
  - {every: 50ms..500ms, random: [crash], for: 10ms..100ms, max_down: minority}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..20
