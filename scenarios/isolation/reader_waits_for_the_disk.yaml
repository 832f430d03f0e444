# Data that was returned to a reader survives a crash.
sim: 1
scenario: reader_waits_for_the_disk
about: >-
  Same faults as read_only_skips_sync, with the correct protocol: a read-only transaction also waits
  until the data that it read is synced.
nodes: {count: 1, run: isolation}
clients: {count: 4, timeout: 2s}
disk: {sync: 10ms..30ms}
faults:
  - {every: 200ms..500ms, random: [crash], for: 50ms..200ms, max_down: all}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: acknowledged-commits-survive
expect: pass
seeds: 1..20
