# no-reversal: n3 has aborted transaction n2/1, which it had committed before
# Kept 2026-12-23 with sim 0.1.0, of commit_ack_without_sync@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_no_reversal.yaml
sim: 1
scenario: two_phase_commit_no_reversal
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: commit_ack_without_sync
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 2s, recover: 2s}
faults:
  - {id: f1, at: 1500ms, crash: n3, disk: lose-unsynced}
steps:
  - {at: 1s, begin: [append z 1], client: c1}
check:
  - invariant: no-reversal
guards:
  breaks: no-reversal
  reached:
    - {fault: f1}
  runs: 30
randomness: none
