# A relay that crashes before it confirms a change publishes it again.
sim: 1
scenario: relay_crash_duplicates_event
about: >-
  The outbox delivers at least once. The views recognize the duplicate by its version.
nodes:
  count: 2
  run: data_sync
  settings: {sync: outbox, reads: index}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {until: {failpoint: published}}
  - {crash: relay, for: 100ms}
  - {wait: 500ms}
  - {perform: read x, result: 1}
check:
  - invariants
expect: pass
seeds: 1..3
