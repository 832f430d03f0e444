# election-safety: n3 and n1 both lead term 1
# Kept 2026-12-23 with sim 0.1.0, of vote_without_sync@1.
# Run it: sim run tests/regressions/kept/raft_election_safety.yaml
sim: 1
scenario: raft_election_safety
nodes:
  ids: [n1, n2, n3]
  run: raft
  variant: vote_without_sync
clients: {count: 1, timeout: 1s, retries: true}
workload:
  final_reads: none
  operations: 0
time: {run: 2s, recover: 0s}
faults:
  - {id: f2, at: 800ms, crash: {role: follower}, disk: lose-unsynced, restart_after: 10ms}
  - {id: f1, at: 850ms, crash: n3, disk: lose-unsynced, restart_after: 100ms}
check:
  - invariant: election-safety
guards:
  breaks: election-safety
  reached:
    - {fault: f2, role: leader, node: n3}
    - {fault: f1, role: leader}
  runs: 105
randomness: none
override:
  "n1/random/election_timeout/1": "270ms"
  "n1/random/election_timeout/2": "210ms"
