# strict-serializable: internal: a transaction did not see its own writes, or read one key two ways
# Kept 2026-12-23 with sim 0.1.0, of unlock_at_vote@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_internal.yaml
sim: 1
scenario: two_phase_commit_internal
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: unlock_at_vote
clients: {count: 2, timeout: 2s, retries: true}
time: {run: 1s, recover: 0s}
steps:
  - {at: 850ms, begin: [read y, read y, read y, append x 1], client: c2}
  - {at: 850ms, begin: [append y 2, read x, read y], client: c1}
check:
  - strict-serializable
guards:
  breaks: strict-serializable
  runs: 21
randomness: none
