# detection-is-complete: "terminated" was true when the snapshot began, and the snapshot does not say so
# Kept 2026-12-23 with sim 0.1.0, of termination_is_missed@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_detection_is_complete.yaml
sim: 1
scenario: chandy_lamport_detection_is_complete
nodes:
  ids: [n1, n2]
  run: chandy_lamport
  variant: records_once
  settings:
    program: work
time: {run: 1s, recover: 0s}
check:
  - invariant: detection-is-complete
guards:
  breaks: detection-is-complete
  runs: 35
randomness: none
