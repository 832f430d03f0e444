# A view without tombstones lets a late duplicate bring a deleted row back.
sim: 1
scenario: forget_tombstones
about: >-
  Same steps as no_version_check, but the second change is a delete. The view has no version left
  with which to compare the duplicate.
nodes:
  count: 2
  run: data_sync
  variant: forget_tombstones
  settings: {sync: cdc, reads: index}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Publish, nth: 1, id: late}
  - {perform: write x = 1}
  - {wait: 400ms}
  - {perform: delete x}
  - {wait: 100ms}
  - {end: late}
  - {wait: 100ms}
  - {perform: read x, result: any}
check:
  - invariants
expect: {violation: view-never-regresses}
seeds: 1..3
