# If the store forgets outcomes, a client that retries a commit is informed that nothing happened.
sim: 1
scenario: forget_outcomes
about: >-
  The broken variant omits the rule that the store remembers the outcome of each transaction. The
  client retries because the first response was lost.
nodes:
  count: 1
  run: isolation
  variant: forget_outcomes
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: commit-is-reported
expect: {violation: commit-is-reported}
seeds: 1..20
