# A participant must answer a repeated one-phase request with the original outcome.
sim: 1
scenario: one_phase_refuses_retry
about: >-
  The broken variant omits the rule that the participant looks up the outcome of a branch that has
  ended. The first reply is late, so the coordinator asks again.
nodes:
  count: 3
  run: two_phase_commit
  variant: one_phase_refuses_retry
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
