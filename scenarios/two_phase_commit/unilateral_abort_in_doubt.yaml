# A participant that aborts unilaterally after voting yes violates atomicity.
sim: 1
scenario: unilateral_abort_in_doubt
about: >-
  The broken variant omits the rule that a participant that has voted yes waits for the outcome
  indefinitely. The coordinator is unavailable for a while. One participant has received the commit,
  and the other times out and aborts.
nodes:
  count: 3
  run: two_phase_commit
  variant: unilateral_abort_in_doubt
  settings: {roles: separate}
clients: {count: 3, timeout: 1s}
workload: {kind: list-append, rate: 10/s}
time: {run: 10s, recover: 2s}
faults:
  - {every: 100ms..500ms, random: [crash, isolate], for: 200ms..1s, max_down: all}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..50
