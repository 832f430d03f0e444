# agreement: n2 has aborted transaction n1/2, and its coordinator decided to commit
# Kept 2026-12-23 with sim 0.1.0, of take_over_by_guess@6.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_7.yaml
sim: 1
scenario: two_phase_commit_agreement_7
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: take_over_by_guess
  settings:
    roles: separate
workload:
  kind: list-append
  mix: {read: 20%, append: 80%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 2s}
faults:
  - {id: f1, at: {failpoint: "decided", count: 3}, isolate: n1}
steps:
  - {at: 1s, begin: [read z], client: c1}
  - {at: 1100ms, begin: [append y 1, append z 2], client: c2}
  - {at: 1100ms, begin: [read x], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: f1}
  runs: 20
randomness: none
