# strict-serializable: duplicate elements: a list holds twice what was appended once
# Kept 2026-12-23 with sim 0.1.0, of execute_twice@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_duplicate_elements.yaml
sim: 1
scenario: two_phase_commit_duplicate_elements
nodes:
  ids: [n1, n2, n3]
  run: two_phase_commit
  variant: execute_twice
clients: {count: 2, timeout: 2s, retries: false}
network:
  duplicate: 5%
time: {run: 6s, recover: 0s}
steps:
  - {at: 5s, begin: [append y 1, read z], client: c2}
  - {at: 5500ms, begin: [read y], client: c1}
check:
  - strict-serializable
guards:
  breaks: strict-serializable
  runs: 55
randomness: none
override:
  "net/c2>n3/Execute/1/duplicated": "true"
