# linearizable: stale read: a read returned a value that had already been overwritten
# Kept 2026-12-23 with sim 0.1.0, of read_without_heartbeat@2.
# Run it: sim run tests/regressions/kept/raft_stale_read.yaml
sim: 1
scenario: raft_stale_read
nodes:
  ids: [n1, n2, n3]
  run: raft
  variant: read_without_heartbeat
workload:
  kind: register
  mix: {read: 60%, write: 40%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: 1s, isolate: {role: leader}}
steps:
  - {at: 1s, begin: read x, client: c1}
  - {at: 1s, begin: write y = 1, client: c2}
  - {at: 1500ms, begin: read y, client: c1}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: f1, role: leader}
  runs: 28
randomness: none
override:
  "n1/random/election_timeout/1": "150ms"
  "n3/random/election_timeout/1": "210ms"
