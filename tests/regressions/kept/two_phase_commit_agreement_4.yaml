# agreement: n1 has aborted transaction n2/1, and its coordinator decided to commit
# Kept 2026-12-23 with sim 0.1.0, of forget_before_ack@3.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_4.yaml
sim: 1
scenario: two_phase_commit_agreement_4
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: forget_before_ack
clients: {count: 1, timeout: 2s, retries: true}
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: 1s, hold: Commit, to: n1, nth: all}
steps:
  - {at: 1s, begin: [append x 1, read y], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: f1}
  runs: 20
randomness: none
