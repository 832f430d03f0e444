# log-space-is-released: n2 has other places set aside in its log than it has promised to need
# Kept 2026-12-23 with sim 0.1.0, of leak_log_space@2.
# Run it: sim run tests/regressions/kept/two_phase_commit_log_space_is_released.yaml
sim: 1
scenario: two_phase_commit_log_space_is_released
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: leak_log_space
clients: {count: 1, timeout: 2s, retries: true}
time: {run: 1s, recover: 2s}
faults:
  - {id: f2, at: 500ms, hold: Vote, nth: all}
steps:
  - {at: 500ms, begin: [read x, read x, append x 1], client: c1}
check:
  - invariant: log-space-is-released
guards:
  breaks: log-space-is-released
  reached:
    - {fault: f2}
  runs: 20
randomness: none
