# start-reaches-snapshot: the steps before the records lead to other channels
# Kept 2026-12-23 with sim 0.1.0, of figure_46_no_token@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_start_reaches_snapshot.yaml
sim: 1
scenario: chandy_lamport_start_reaches_snapshot
nodes:
  ids: [n1, n2]
  run: chandy_lamport
  variant: channels_not_recorded
time: {run: 500ms, recover: 3s}
check:
  - invariant: start-reaches-snapshot
guards:
  breaks: start-reaches-snapshot
  runs: 22
randomness: none
