# ack-implies-commit: n1 says that transaction n2/1 is committed there, but never committed it
# Kept 2026-12-23 with sim 0.1.0, of vote_without_sync@2.
# Run it: sim run tests/regressions/kept/two_phase_commit_ack_implies_commit.yaml
sim: 1
scenario: two_phase_commit_ack_implies_commit
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: vote_without_sync
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 1s, recover: 0s}
faults:
  - {id: f1, at: {failpoint: "decided", count: 1}, crash: n1, disk: lose-unsynced, restart_after: 400ms}
steps:
  - {at: 400ms, begin: [append z 1, append x 2], client: c1}
check:
  - invariant: ack-implies-commit
guards:
  breaks: ack-implies-commit
  reached:
    - {fault: f1}
  runs: 30
randomness: none
