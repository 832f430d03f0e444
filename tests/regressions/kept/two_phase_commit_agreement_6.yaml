# agreement: n3 has aborted transaction n1/1, and n2 has not
# Kept 2026-12-23 with sim 0.1.0, of survivors_guess@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_6.yaml
sim: 1
scenario: two_phase_commit_agreement_6
nodes:
  ids: [n1, n2, n3, n4]
  run: two_phase_commit
  variant: take_over_by_guess
  settings:
    roles: separate
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 620ms, recover: 0s}
steps:
  - {hold: Commit, from: n1, nth: all, id: decision}
  - {begin: [write x = 1, write y = 2, write z = 3, write k4 = 4, write k5 = 5, write k6 = 6], client: c1}
  - {deliver: Commit, to: n2, nth: 1}
  - {crash: n1, disk: random, id: coordinator}
  - {crash: n2, disk: random, id: witness}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: decision}
    - {fault: coordinator}
    - {fault: witness}
  runs: 20
randomness: none
