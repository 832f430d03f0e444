# snapshots-complete: snapshot 1 of n1, begun at 0.300 s, is incomplete
# Kept 2026-12-23 with sim 0.1.0, of markers_not_forwarded@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_snapshots_complete.yaml
sim: 1
scenario: chandy_lamport_snapshots_complete
nodes:
  ids: [n1, n2]
  run: chandy_lamport
  variant: markers_not_forwarded
time: {run: 1s, recover: 3s}
check:
  - invariant: snapshots-complete
guards:
  breaks: snapshots-complete
  runs: 20
randomness: none
