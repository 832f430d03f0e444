# cut-is-consistent: process 2 had received Transfer{amount: 1} when it recorded, and process 1 had
# not sent it when it recorded
# Kept 2026-12-23 with sim 0.1.0, of marker_after_message@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_cut_is_consistent_2.yaml
sim: 1
scenario: chandy_lamport_cut_is_consistent_2
nodes:
  ids: [n1, n2]
  run: chandy_lamport
  variant: marker_after_message
time: {run: 1s, recover: 0s}
check:
  - invariant: cut-is-consistent
guards:
  breaks: cut-is-consistent
  runs: 20
randomness: none
