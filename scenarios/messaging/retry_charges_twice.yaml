# At least once: the response to a payment is lost, and the retry charges the customer again. See
# Raptis, Distributed Systems for Practitioners, figure 2.
sim: 1
scenario: retry_charges_twice
nodes:
  count: 1
  run: messaging
  settings: {transport: direct, dedup: off}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Confirm, nth: 1}
  - {perform: add x 5}
  - {perform: read x}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
