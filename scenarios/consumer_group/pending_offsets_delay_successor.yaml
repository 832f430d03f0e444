# A partition's new owner waits until the previous owner's transaction has its markers.
sim: 1
scenario: pending_offsets_delay_successor
about: >-
  n1 commits a transaction and crashes. The markers are delayed, so the group's committed offset is
  still the old one when n2 takes over (KIP-447).
nodes:
  count: 2
  run: consumer_group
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
  - {perform: read x, client: c1, result: [3]}
check:
  - set
  - invariants
  - invariant: member-expelled
expect: pass
seeds: 1..10
