# leader-completeness: n1 leads term 7 without all of the entries up to index 2, committed by term 3
# Kept 2026-12-23 with sim 0.1.0, of vote_without_log_check@1.
# Run it: sim run tests/regressions/kept/raft_leader_completeness_2.yaml
sim: 1
scenario: raft_leader_completeness_2
nodes:
  ids: [n1, n2, n3]
  run: raft
  variant: vote_without_log_check
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: {failpoint: "entry_appended_unsynced", count: 4}, isolate: n1, heal_after: 1s}
steps:
  - {at: 500ms, begin: cas y 1 -> 2, client: c1}
check:
  - invariant: leader-completeness
guards:
  breaks: leader-completeness
  reached:
    - {fault: f1, role: follower, node: n1}
  runs: 20
randomness: none
override:
  "n3/random/election_timeout/3": "150ms"
