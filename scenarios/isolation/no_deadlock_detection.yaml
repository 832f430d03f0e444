# Without deadlock detection, two transactions wait for each other until a client times out.
sim: 1
scenario: no_deadlock_detection
about: >-
  The broken variant omits the rule that the youngest transaction in a wait-for cycle is aborted.
nodes:
  count: 1
  run: isolation
  variant: no_deadlock_detection
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: no-deadlock
expect: {violation: no-deadlock}
seeds: 1..20
