# A consumer crashes between its effect and its acknowledgment. The id was stored with the effect,
# so the redelivery is dropped. See Raptis, Distributed Systems for Practitioners, figures 85 and
# 86.
sim: 1
scenario: redelivery_is_deduplicated
nodes:
  count: 2
  run: messaging
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: effect_applied}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
  - {wait: 1500ms}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
