# A new owner that ignores the offsets in an open transaction repeats that transaction's records.
sim: 1
scenario: ignore_pending_offsets
about: >-
  Same steps as pending_offsets_delay_successor, but the coordinator answers with the old offset.
nodes:
  count: 2
  run: consumer_group
  variant: ignore_pending_offsets
  settings: {commit: with_output}
clients: {count: 1, timeout: 2s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {hold: WriteMarker, nth: all, id: markers}
  - {perform: add x 3, client: c1}
  - {until: {failpoint: decided}}
  - {crash: n1}
  - {wait: 1500ms}
  - {end: markers}
  - {wait: 2s}
  - {perform: read x, client: c1, result: any}
check:
  - invariants
expect: {violation: at-most-once}
seeds: 1..10
