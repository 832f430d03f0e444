# A crash loses a hint that was not synced.
sim: 1
scenario: hint_without_sync
about: >-
  The broken variant omits the rule that a durable hint is synced.
nodes:
  count: 3
  run: lww_quorum
  variant: hint_without_sync
  settings: {durable_hints: on, anti_entropy: 0s, read_repair: none}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {isolate: n3, id: away}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 500ms}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {end: away}
  - {wait: 1s}
check:
  - invariant: hints-are-durable
expect: {violation: hints-are-durable}
seeds: 1..5
