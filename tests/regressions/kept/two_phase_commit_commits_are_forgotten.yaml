# commits-are-forgotten: n1 is still announcing that transaction n1/1 is committed
# Kept 2026-12-23 with sim 0.1.0, of never_forget_commits@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_commits_are_forgotten.yaml
sim: 1
scenario: two_phase_commit_commits_are_forgotten
nodes:
  ids: [n1]
  run: two_phase_commit
  variant: never_forget_commits
clients: {count: 1, timeout: 2s, retries: true}
time: {run: 2s, recover: 2s}
steps:
  - {at: 1s, begin: [read y, append z 1], client: c1}
check:
  - invariant: commits-are-forgotten
guards:
  breaks: commits-are-forgotten
  runs: 20
randomness: none
