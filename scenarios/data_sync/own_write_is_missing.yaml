# A client does not see its own write in a view that lags.
sim: 1
scenario: own_write_is_missing
about: >-
  The relay is paused, so the cache keeps the old value. The views converge afterwards.
nodes:
  count: 2
  run: data_sync
  settings: {sync: cdc}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {wait: 50ms}
  - {perform: read x, result: 1}
  - {pause: relay, for: 1s}
  - {perform: write x = 2}
  - {wait: 500ms}
  - {perform: read x, result: any}
check:
  - read-your-writes
  - invariants
expect: {violation: read-your-writes}
seeds: 1..3
