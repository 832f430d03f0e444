# agreement: n2 has aborted transaction n1/4, and its coordinator decided to commit
# Kept 2026-12-23 with sim 0.1.0, of decision_without_sync@7.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_2.yaml
sim: 1
scenario: two_phase_commit_agreement_2
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: decision_without_sync
  settings:
    roles: separate
time: {run: 2s, recover: 2s}
faults:
  - {id: f1, at: {failpoint: "decided", count: 4}, crash: {role: coordinator}, disk: lose-unsynced}
steps:
  - {at: 1s, begin: [read y, read y], client: c1}
  - {at: 1s, begin: [read x, read x, append x 1], client: c1}
  - {at: 1s, begin: [read x], client: c2}
  - {at: 1s, begin: [append x 2, append y 3, read y, append z 4], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: f1}
  runs: 20
randomness: none
