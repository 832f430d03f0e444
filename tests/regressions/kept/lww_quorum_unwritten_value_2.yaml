# linearizable: unwritten value: a read returned a value that nobody had written
# Kept 2026-12-23 with sim 0.1.0, of figure_61_failure_becomes_visible@1.
# Run it: sim run tests/regressions/kept/lww_quorum_unwritten_value_2.yaml
sim: 1
scenario: lww_quorum_unwritten_value_2
nodes:
  ids: [n1, n2]
  run: lww_quorum
  variant: no_quorum_is_failure
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 500ms, recover: 0s}
steps:
  - {drop: Keep, from: n1, nth: all, id: unheard}
  - {perform: write x = 2, client: c1, through: n1, result: any}
  - {perform: read x, client: c2, through: n1, result: any}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: unheard}
  runs: 20
randomness: none
