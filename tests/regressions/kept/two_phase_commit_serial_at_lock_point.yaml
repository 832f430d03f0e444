# serial-at-lock-point: transaction n1/3 read y = [100] where the order of lock points has [150]
# Kept 2026-12-23 with sim 0.1.0, of read_skew_during_commit@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_serial_at_lock_point.yaml
sim: 1
scenario: two_phase_commit_serial_at_lock_point
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: read_without_lock
  settings:
    roles: separate
clients: {count: 2, timeout: 10s, retries: true}
workload:
  kind: rw-register
  final_reads: none
time: {run: 500ms, recover: 0s}
steps:
  - {perform: [write x = 100, write y = 100], client: c1, result: any}
  - {hold: Commit, to: n3, nth: all, id: late}
  - {begin: [add x -50, add y 50], client: c1}
  - {await: c1, result: any}
  - {perform: [read x, read y], client: c2, result: any}
check:
  - invariant: serial-at-lock-point
guards:
  breaks: serial-at-lock-point
  reached:
    - {fault: late}
  runs: 20
randomness: none
