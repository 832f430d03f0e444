# linearizable: value came back: a value was seen again after it had been overwritten (a write was
# lost, or applied twice)
# Kept 2026-12-23 with sim 0.1.0, of retry_applies_twice@1.
# Run it: sim run tests/regressions/kept/raft_value_came_back.yaml
sim: 1
scenario: raft_value_came_back
nodes:
  ids: [n1, n2, n3]
  run: raft
  variant: retry_applies_twice
clients: {count: 2, timeout: 3s, retries: true}
workload:
  kind: register
  mix: {read: 50%, write: 50%, cas: 0%}
  operations: 0
time: {run: 1s, recover: 2s}
faults:
  - {id: f1, at: 500ms, drop: ClientReply, to: c1, nth: all}
steps:
  - {at: 300ms, begin: read x, client: c1}
  - {at: 626ms, begin: read x, client: c2}
  - {at: 626ms, begin: write x = 1, client: c1}
  - {at: 700ms, begin: write x = 2, client: c2}
check:
  - linearizable
guards:
  breaks: linearizable
  reached:
    - {fault: f1, role: leader}
  runs: 30
randomness: none
override:
  "n3/random/election_timeout/1": "180ms"
