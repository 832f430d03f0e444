# linearizable: stale read: a read returned a value that had already been overwritten
# Kept 2026-12-23 with sim 0.1.0, of quorum_of_half@1.
# Run it: sim run tests/regressions/kept/abd_stale_read_2.yaml
sim: 1
scenario: abd_stale_read_2
nodes:
  ids: [n1, n2]
  run: abd
  variant: quorum_of_half
time: {run: 1s, recover: 2s}
faults:
  - {id: f1, at: 500ms, hold: Update, to: n1, nth: all}
steps:
  - {at: 500ms, begin: write x = 1, client: c2}
  - {at: 500ms, begin: read x, client: c2}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: f1}
  runs: 38
randomness: none
override:
  "net/n2>c2/Tagged/2/order": "1817044943"
