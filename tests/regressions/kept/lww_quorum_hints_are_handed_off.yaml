# hints-are-handed-off: n2 still has 1 undelivered hints
# Kept 2026-12-23 with sim 0.1.0, of hints_never_delivered@1.
# Run it: sim run tests/regressions/kept/lww_quorum_hints_are_handed_off.yaml
sim: 1
scenario: lww_quorum_hints_are_handed_off
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: hints_never_delivered
clients: {count: 1, timeout: 1s, retries: true}
time: {run: 2s, recover: 5s}
faults:
  - {id: f1, at: 1s, isolate: n3}
steps:
  - {at: 1s, begin: write x = 1, client: c1}
check:
  - invariant: hints-are-handed-off
guards:
  breaks: hints-are-handed-off
  reached:
    - {fault: f1}
  runs: 20
randomness: none
