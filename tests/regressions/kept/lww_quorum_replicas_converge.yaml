# replicas-converge: n1 and n3 differ in z
# Kept 2026-12-23 with sim 0.1.0, of first_child_only@1.
# Run it: sim run tests/regressions/kept/lww_quorum_replicas_converge.yaml
sim: 1
scenario: lww_quorum_replicas_converge
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: first_child_only
  settings:
    handoff: 0s
clients: {count: 1, timeout: 1s, retries: true}
workload:
  kind: register
  mix: {read: 30%, write: 70%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 5s}
faults:
  - {id: f1, at: 1s, isolate: n3}
steps:
  - {at: 1s, begin: write z = 1, client: c1}
check:
  - invariant: replicas-converge
guards:
  breaks: replicas-converge
  reached:
    - {fault: f1}
  runs: 20
randomness: none
