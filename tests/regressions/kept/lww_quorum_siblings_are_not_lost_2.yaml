# siblings-are-not-lost: n2 discarded write 1 of process 1 (1) for write 1 of process 3 (2), whose
# client had not seen it
# Kept 2026-12-23 with sim 0.1.0, of per_server_vectors_lose_a_sibling@1.
# Run it: sim run tests/regressions/kept/lww_quorum_siblings_are_not_lost_2.yaml
sim: 1
scenario: lww_quorum_siblings_are_not_lost_2
nodes:
  ids: [n1, n2]
  run: lww_quorum
  variant: per_server_vectors
  settings:
    order: siblings
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: 1s, hold: Keep, nth: all}
steps:
  - {at: 1s, begin: write x = 1, client: c1}
  - {at: 1s, begin: write x = 2, client: c1}
check:
  - invariants
guards:
  breaks: siblings-are-not-lost
  reached:
    - {fault: f1}
  runs: 36
randomness: none
