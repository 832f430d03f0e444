# Write locks that are held until the transaction ends prevent dirty writes.
sim: 1
scenario: read_uncommitted_prevents_dirty_write
about: >-
  This is the weakest isolation level. Only writes take locks, and reads see the current value,
  committed or not.
nodes: {count: 1, run: isolation, settings: {isolation: read_uncommitted}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - read-uncommitted
expect: pass
seeds: 1..10
