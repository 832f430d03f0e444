# leader-completeness: n2 leads term 7 without all of the entries up to index 5, committed by term 6
# Kept 2026-12-23 with sim 0.1.0, of commit_counts_old_terms@4.
# Run it: sim run tests/regressions/kept/raft_leader_completeness.yaml
sim: 1
scenario: raft_leader_completeness
nodes:
  ids: [n1, n2, n3]
  run: raft
  variant: commit_counts_old_terms
  settings:
    batch_max: 1
network:
  latency: 5ms..30ms
  loss: 5%
workload:
  kind: register
  mix: {read: 20%, write: 80%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 2500ms, recover: 0s}
faults:
  - {id: 1/1, at: 100ms, ring: [n3, n2, n1], heal_after: 300ms}
  - {id: 1/3, at: 300ms, one_way: {from: [n1], to: [n2, n3]}, heal_after: 500ms}
  - {id: 2, at: 600ms, isolate: {role: leader}, heal_after: 800ms}
  - {id: 3, at: 1300ms, isolate: {role: leader}, heal_after: 500ms}
  - {id: 1/12, at: 1900ms, isolate: n3}
steps:
  - {at: 10ms, begin: write x = 1, client: c1}
  - {at: 100ms, begin: write x = 2, client: c2}
  - {at: 500ms, begin: read x, client: c1}
  - {at: 1s, begin: write x = 3, client: c1}
check:
  - invariant: leader-completeness
guards:
  breaks: leader-completeness
  reached:
    - {fault: 1/12, role: leader, node: n3}
    - {fault: 1/3, role: leader, node: n3}
  runs: 60
randomness: none
override:
  "n1/random/election_timeout/4": "240ms"
  "n3/random/election_timeout/1": "165ms"
