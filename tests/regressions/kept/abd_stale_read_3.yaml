# linearizable: stale read: a read returned a value that had already been overwritten
# Kept 2026-12-23 with sim 0.1.0, of read_without_write_back@3.
# Run it: sim run tests/regressions/kept/abd_stale_read_3.yaml
sim: 1
scenario: abd_stale_read_3
nodes:
  ids: [n1, n2, n3]
  run: abd
  variant: read_without_write_back
workload:
  kind: register
  mix: {read: 80%, write: 20%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 5s, recover: 0s}
faults:
  - {id: m17, at: 2s, hold: Update, from: c2, to: n1, nth: 1}
  - {id: m18, at: 2s, hold: Update, from: c2, to: n3, nth: 1}
  - {id: m19, at: 2900ms, hold: Tagged, from: n2, to: c1, nth: 1}
steps:
  - {at: 2800ms, begin: write x = 1, client: c2}
  - {at: 2850ms, begin: read x, client: c1}
  - {at: 2900ms, begin: read x, client: c1}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: m17}
    - {fault: m18}
    - {fault: m19}
  runs: 46
randomness: none
