# tags-are-monotonic: n3 has x at tag 0.0 after it acknowledged tag 1.1
# Kept 2026-12-23 with sim 0.1.0, of older_replaces_newer@1.
# Run it: sim run tests/regressions/kept/abd_tags_are_monotonic_2.yaml
sim: 1
scenario: abd_tags_are_monotonic_2
nodes:
  ids: [n1, n2, n3]
  run: abd
  variant: older_replaces_newer
workload:
  operations: 0
time: {run: 2s, recover: 1s}
steps:
  - {at: 1306ms, begin: read x, client: c2}
  - {at: 1306ms, begin: write x = 1, client: c1}
check:
  - invariant: tags-are-monotonic
guards:
  breaks: tags-are-monotonic
  runs: 27
randomness: none
override:
  "net/c2>n3/Update/1/order": "1287624551"
