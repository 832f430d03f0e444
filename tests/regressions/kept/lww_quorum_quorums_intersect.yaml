# quorums-intersect: n2 read x from 2 replicas, none of which has write 1 of process 2 (1),
# acknowledged before it began
# Kept 2026-12-23 with sim 0.1.0, of acknowledge_without_quorum@1.
# Run it: sim run tests/regressions/kept/lww_quorum_quorums_intersect.yaml
sim: 1
scenario: lww_quorum_quorums_intersect
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: acknowledge_without_quorum
workload:
  kind: register
  mix: {read: 60%, write: 40%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 1s, recover: 0s}
faults:
  - {id: m1, at: 500ms, hold: Keep, from: n3, to: n1, nth: 1}
steps:
  - {at: 954500us, begin: write x = 1, client: c2}
  - {at: 956ms, begin: read x, client: c1}
check:
  - invariant: quorums-intersect
guards:
  breaks: quorums-intersect
  runs: 287
randomness: none
override:
  "net/n1>n2/Fetched/1/delay": "500us"
