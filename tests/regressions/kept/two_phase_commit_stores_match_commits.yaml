# stores-match-commits: n2 has y = [1], and [1 2] was committed
# Kept 2026-12-23 with sim 0.1.0, of vote_for_duplicate_branch@32.
# Run it: sim run tests/regressions/kept/two_phase_commit_stores_match_commits.yaml
sim: 1
scenario: two_phase_commit_stores_match_commits
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: vote_for_duplicate_branch
  settings:
    rpc_timeout: 2s
clients: {count: 2, timeout: 20s, retries: true}
network:
  duplicate: 50%
  reorder: 30%
  reorder_by: 0s..400ms
workload:
  kind: list-append
  mix: {read: 20%, append: 80%}
  final_reads: none
  operations: 0
time: {run: 1s, recover: 10s}
faults:
  - {id: 1/2, at: 200ms, crash: n2, disk: random, restart_after: 100ms}
  - {id: m2, at: 100ms, hold: Prepare, from: n3, to: n2, nth: 1}
steps:
  - {at: 100ms, begin: [append y 1, append y 2, append k6 3], client: c2}
check:
  - invariant: stores-match-commits
guards:
  breaks: stores-match-commits
  reached:
    - {fault: 1/2}
  runs: 548
randomness: none
override:
  "net/n3>n2/Work/1/duplicated": "true"
  "net/n3>n2/Work/1/reordered": "true"
