# tags-are-monotonic: n1 has x at tag 1.1 after it acknowledged tag 1.2
# Kept 2026-12-23 with sim 0.1.0, of arrival_order_diverges@1.
# Run it: sim run tests/regressions/kept/abd_tags_are_monotonic.yaml
sim: 1
scenario: abd_tags_are_monotonic
nodes:
  ids: [n1, n2, n3]
  run: abd
  variant: older_replaces_newer
clients: {count: 4, timeout: 20s, retries: true}
time: {run: 500ms, recover: 0s}
steps:
  - {hold: Update, to: n2, nth: all, id: at_n2}
  - {begin: write x = 1, client: c1}
  - {begin: write x = 2, client: c2}
  - {deliver: Update, from: c1, to: n2, nth: 1}
  - {end: at_n2}
  - {hold: all, from: c3, to: n2, nth: all, id: s17}
  - {perform: read x, client: c3, result: any}
  - {perform: read x, client: c4, result: any}
check:
  - invariant: tags-are-monotonic
guards:
  breaks: tags-are-monotonic
  reached:
    - {fault: s17}
    - {fault: at_n2}
  runs: 38
randomness: none
