# serial-at-lock-point: transaction n2/3 read x = [] where the order of lock points has [2]
# Kept 2026-12-23 with sim 0.1.0, of unlock_at_restart@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_serial_at_lock_point_2.yaml
sim: 1
scenario: two_phase_commit_serial_at_lock_point_2
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: unlock_at_restart
time: {run: 1s, recover: 0s}
faults:
  - {id: f1, at: {failpoint: "committed", count: 2}, crash: n1, disk: lose-unsynced, restart_after: 200ms}
steps:
  - {at: 500ms, begin: [append y 1, read x, read y], client: c1}
  - {at: 500ms, begin: [read x, read x, append x 2], client: c1}
  - {at: 700ms, begin: [read x], client: c2}
check:
  - invariant: serial-at-lock-point
guards:
  breaks: serial-at-lock-point
  reached:
    - {fault: f1}
  runs: 33
randomness: none
