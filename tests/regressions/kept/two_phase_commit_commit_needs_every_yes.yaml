# commit-needs-every-yes: n2 commits transaction n2/1 without a yes vote from n1
# Kept 2026-12-23 with sim 0.1.0, of timeout_is_yes@2.
# Run it: sim run tests/regressions/kept/two_phase_commit_commit_needs_every_yes.yaml
sim: 1
scenario: two_phase_commit_commit_needs_every_yes
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: timeout_is_yes
clients: {count: 1, timeout: 2s, retries: true}
time: {run: 2s, recover: 2s}
faults:
  - {id: f1, at: 1s, drop: Prepare, nth: all}
steps:
  - {at: 1s, begin: [read z], client: c1}
check:
  - invariant: commit-needs-every-yes
guards:
  breaks: commit-needs-every-yes
  reached:
    - {fault: f1}
  runs: 20
randomness: none
