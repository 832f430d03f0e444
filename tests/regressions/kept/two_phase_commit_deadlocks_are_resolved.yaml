# deadlocks-are-resolved: transaction n1/3 waits for itself: a deadlock that is never resolved
# Kept 2026-12-23 with sim 0.1.0, of no_deadlock_detection@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_deadlocks_are_resolved.yaml
sim: 1
scenario: two_phase_commit_deadlocks_are_resolved
nodes:
  ids: [n1]
  run: two_phase_commit
  variant: no_deadlock_detection
clients: {count: 2, timeout: 2s, retries: true}
time: {run: 2s, recover: 2s}
steps:
  - {at: 1750ms, begin: [add a5 -5, add a1 5], client: c1}
  - {at: 1750ms, begin: [read a1, read a2, read a3, read a4, read a5], client: c2}
check:
  - invariant: deadlocks-are-resolved
guards:
  breaks: deadlocks-are-resolved
  runs: 6020
randomness: none
