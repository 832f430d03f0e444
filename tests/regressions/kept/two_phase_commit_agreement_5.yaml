# agreement: n1 has committed transaction n2/1, and its coordinator did not decide so
# Kept 2026-12-23 with sim 0.1.0, of presume_commit@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_agreement_5.yaml
sim: 1
scenario: two_phase_commit_agreement_5
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: presume_commit
clients: {count: 1, timeout: 2s, retries: true}
workload:
  kind: list-append
  mix: {read: 20%, append: 80%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: 1s, drop: Abort, nth: all}
  - {id: f3, at: {failpoint: "voted_yes", count: 1}, drop: Vote, nth: all}
steps:
  - {at: 1s, begin: [append z 1], client: c1}
check:
  - invariant: agreement
guards:
  breaks: agreement
  reached:
    - {fault: f1}
    - {fault: f3}
  runs: 20
randomness: none
