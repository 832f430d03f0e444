# causal-order-respected: n1 discarded write 1 of process 1 (2) for write 1 of process 2 (1), which its
# client had seen when it wrote
# Kept 2026-12-23 with sim 0.1.0, of timestamp_ignores_read@1.
# Run it: sim run tests/regressions/kept/lww_quorum_causal_order_respected.yaml
sim: 1
scenario: lww_quorum_causal_order_respected
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: timestamp_ignores_read
  settings:
    order: lamport
time: {run: 1s, recover: 0s}
faults:
  - {id: f1, at: 300ms, isolate: n2, heal_after: 500ms}
steps:
  - {at: 500ms, begin: write x = 1, client: c2}
  - {at: 500ms, begin: read x, client: c1}
  - {at: 500ms, begin: write x = 2, client: c1}
check:
  - invariant: causal-order-respected
guards:
  breaks: causal-order-respected
  reached:
    - {fault: f1}
  runs: 60
randomness: none
