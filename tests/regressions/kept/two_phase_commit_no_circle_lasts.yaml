# no-circle-lasts: transaction n1/3 waits for itself: a deadlock that is never resolved
# Kept 2026-12-23 with sim 0.1.0, of wait_for_ever@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_no_circle_lasts.yaml
sim: 1
scenario: two_phase_commit_no_circle_lasts
nodes:
  ids: [n1]
  run: two_phase_commit
  variant: wait_for_ever
clients: {count: 2, timeout: 2s, retries: true}
time: {run: 2s, recover: 2s}
steps:
  - {at: 1750ms, begin: [add a5 -5, add a1 5], client: c1}
  - {at: 1750ms, begin: [read a1, read a2, read a3, read a4, read a5], client: c2}
check:
  - invariant: no-circle-lasts
guards:
  breaks: no-circle-lasts
  runs: 6020
luck: none
