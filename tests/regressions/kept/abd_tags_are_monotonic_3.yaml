# tags-are-monotonic: n3 has x at tag 0.0 after it acknowledged tag 1.1
# Kept 2026-12-23 with sim 0.1.0, of update_without_sync@1.
# Run it: sim run tests/regressions/kept/abd_tags_are_monotonic_3.yaml
sim: 1
scenario: abd_tags_are_monotonic_3
nodes:
  ids: [n1, n2, n3]
  run: abd
  variant: update_without_sync
clients: {count: 1, timeout: 1s, retries: true}
workload:
  operations: 0
time: {run: 1s, recover: 1s}
faults:
  - {id: f1, at: 900ms, crash: n3, disk: lose-unsynced}
steps:
  - {at: 500ms, begin: write x = 1, client: c1}
check:
  - invariant: tags-are-monotonic
guards:
  breaks: tags-are-monotonic
  reached:
    - {fault: f1}
  runs: 20
randomness: none
