# serializable: anti-dependency cycle (G2): transactions missed each other's writes in a circle
# (write skew)
# Kept 2026-12-23 with sim 0.1.0, of write_skew_without_read_locks@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_anti_dependency_cycle_G2.yaml
sim: 1
scenario: two_phase_commit_anti_dependency_cycle_G2
nodes:
  ids: [n1]
  run: two_phase_commit
  variant: read_without_lock
clients: {count: 2, timeout: 10s, retries: true}
time: {run: 500ms, recover: 0s}
steps:
  - {begin: [read x, read y, write x = 1], client: c1}
  - {begin: [read x, read y, write y = 1], client: c2}
check:
  - serializable
guards:
  breaks: serializable
  runs: 26
randomness: none
