# linearizable: unwritten value: a read returned a value that nobody had written
# Kept 2026-12-23 with sim 0.1.0, of failed_write_becomes_visible@1.
# Run it: sim run tests/regressions/kept/lww_quorum_unwritten_value.yaml
sim: 1
scenario: lww_quorum_unwritten_value
nodes:
  ids: [n1, n2, n3]
  run: lww_quorum
  variant: no_quorum_is_failure
clients: {count: 1, timeout: 1s, retries: true}
workload:
  kind: register
  mix: {read: 60%, write: 40%, cas: 0%}
  operations: 0
time: {run: 1s, recover: 2s}
faults:
  - {id: f1, at: {failpoint: "write_unsynced", count: 1}, partition: [[n1], [n2], [n3]]}
steps:
  - {at: 500ms, begin: write x = 1, client: c1}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: f1}
  runs: 20
randomness: none
