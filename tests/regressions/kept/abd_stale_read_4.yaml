# linearizable: stale read: a read returned a value that had already been overwritten
# Kept 2026-12-23 with sim 0.1.0, of write_without_read@1.
# Run it: sim run tests/regressions/kept/abd_stale_read_4.yaml
sim: 1
scenario: abd_stale_read_4
nodes:
  ids: [n1]
  run: abd
  variant: write_without_read
workload:
  operations: 0
time: {run: 2s, recover: 1s}
steps:
  - {at: 1s, begin: write x = 1, client: c2}
  - {at: 1500ms, begin: write x = 2, client: c1}
check:
  - linearizable
guards:
  breaks: linearizable
  runs: 20
randomness: none
