# A view that applies every event returns to an old value.
sim: 1
scenario: no_version_check
about: >-
  The relay's first message is delayed, so it sends a copy. The original reaches the broker after
  the next change.
nodes:
  count: 2
  run: data_sync
  variant: no_version_check
  settings: {sync: cdc, reads: index}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Publish, nth: 1, id: late}
  - {perform: write x = 1}
  - {wait: 400ms}
  - {perform: write x = 2}
  - {wait: 100ms}
  - {end: late}
  - {wait: 100ms}
  - {perform: read x, result: any}
check:
  - invariants
expect: {violation: view-never-regresses}
seeds: 1..3
