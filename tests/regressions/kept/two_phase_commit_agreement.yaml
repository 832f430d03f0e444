# agreement: n2 has aborted transaction n1/1, and its coordinator decided to commit
# Kept 2026-12-23 with sim 0.1.0, of unilateral_abort_in_doubt@9.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement.yaml
sim: 1
scenario: two_phase_commit_agreement
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: unilateral_abort_in_doubt
  settings:
    roles: separate
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 2s, recover: 2s}
faults:
  - {id: f1, at: {failpoint: "decided", count: 1}, isolate: {role: participant}}
steps:
  - {at: 1s, begin: [append z 1], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: f1}
  runs: 20
randomness: none
