# At most once: a producer that never retries cannot cause a duplicate, but loses a message whose
# request is dropped. See Raptis, Distributed Systems for Practitioners, figure 2.
sim: 1
scenario: lost_request_without_retry
nodes:
  count: 1
  run: messaging
  settings: {transport: direct, dedup: off, guarantee: at_most_once}
clients: {count: 1, timeout: 500ms, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Publish, nth: 1}
  - {perform: add x 5, result: info}
  - {wait: 500ms}
  - {perform: read x, result: nil}
check: [invariants]
expect: pass
seeds: 1..3
