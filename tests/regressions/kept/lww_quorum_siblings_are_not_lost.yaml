# siblings-are-not-lost: n1 discarded write 1 of process 1 (1) for write 1 of process 2 (2), whose
# client had not seen it
# Kept 2026-12-23 with sim 0.1.0, of figure_44_server_entry_loses_one@1.
# Run it: sim run tests/regressions/kept/lww_quorum_siblings_are_not_lost.yaml
sim: 1
scenario: lww_quorum_siblings_are_not_lost
nodes:
  ids: [n1, n2]
  run: lww_quorum
  variant: per_server_vectors
  settings:
    order: siblings
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 500ms, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: n1, result: any}
  - {perform: write x = 2, client: c2, through: n1, result: any}
check:
  - invariants
guards:
  breaks: siblings-are-not-lost
  runs: 20
randomness: none
