# A coordinator that has delegated the decision cannot abort after a timeout.
sim: 1
scenario: one_phase_timeout_aborts
about: >-
  The broken variant omits the rule that the coordinator repeats its request until the participant
  replies. Only the reply is late.
nodes:
  count: 3
  run: two_phase_commit
  variant: one_phase_timeout_aborts
  settings: {roles: separate, one_phase: on}
clients: {count: 2, timeout: 2s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: OnePhaseOutcome, id: late}
  - {begin: [write x = 1], client: c1}
  - {wait: 150ms}
  - {end: late}
  - {await: c1, result: any}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..5
