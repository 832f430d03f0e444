# bank: wrong total: the balances of one read do not add up to what there is (a transfer was seen by
# half, money was made or lost)
# Kept 2026-12-23 with sim 0.1.0, of read_without_lock@1.
# Run it: sim run tests/regressions/kept/two_phase_commit_wrong_total.yaml
sim: 1
scenario: two_phase_commit_wrong_total
nodes:
  ids: [n1, n2]
  run: two_phase_commit
  variant: read_without_lock
clients: {count: 2, timeout: 2s, retries: true}
time: {run: 2s, recover: 0s}
steps:
  - {at: 1225ms, begin: [add a1 -2, add a5 2], client: c1}
  - {at: 1225ms, begin: [read a1, read a2, read a3, read a4, read a5], client: c2}
check:
  - bank
guards:
  breaks: bank
  runs: 45
randomness: none
