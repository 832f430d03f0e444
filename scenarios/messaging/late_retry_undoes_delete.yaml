# Idempotence is not enough: a delayed copy of a write arrives after a deletion, and the key
# reappears. With `dedup: consumer`, the scenario passes.
sim: 1
scenario: late_retry_undoes_delete
nodes:
  count: 1
  run: messaging
  settings: {transport: direct, dedup: off, guarantee: at_least_once}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Publish, nth: 1, id: delayed}
  - {perform: write x = 1}  # the retry succeeds
  - {perform: delete x}
  - {end: delayed}
  - {wait: 100ms}
  - {perform: read x}
check: [invariants, linearizable]
expect: {violation: linearizable}
seeds: 1..3
