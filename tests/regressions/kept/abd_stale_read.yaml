# linearizable: stale read: a read returned a value that had already been overwritten
# Kept 2026-12-23 with sim 0.1.0, of new_old_inversion@1.
# Run it: sim run tests/regressions/kept/abd_stale_read.yaml
sim: 1
scenario: abd_stale_read
nodes:
  ids: [n1, n2, n3]
  run: abd
  variant: read_without_write_back
clients: {count: 3, timeout: 20s, retries: true}
time: {run: 500ms, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, result: any}
  - {hold: Update, from: c1, nth: all, id: stuck}
  - {begin: write x = 2, client: c1}
  - {deliver: Update, from: c1, to: n1, nth: 1}
  - {hold: Query, from: c3, to: n1, nth: all, id: s7}
  - {perform: read x, client: c2, result: any}
  - {perform: read x, client: c3, result: any}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: stuck}
    - {fault: s7}
  runs: 28
randomness: none
