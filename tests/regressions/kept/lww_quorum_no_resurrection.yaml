# no-resurrection: n2 has write 1 of process 1 (1) of x again, after write 1 of process 1000060 (the
# deletion) had removed it
# Kept 2026-12-23 with sim 0.1.0, of early_purge_resurrects_value@1.
# Run it: sim run tests/regressions/kept/lww_quorum_no_resurrection.yaml
sim: 1
scenario: lww_quorum_no_resurrection
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: purge_tombstones_early
  settings:
    grace: 2s
clients: {count: 1, timeout: 5s, retries: true}
time: {run: 2500ms, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1, result: any}
  - {isolate: n3, id: away}
  - {operator: delete, key: "x", through: "n1", await: true, result: any}
check:
  - invariants
guards:
  breaks: no-resurrection
  reached:
    - {fault: away}
  runs: 20
randomness: none
