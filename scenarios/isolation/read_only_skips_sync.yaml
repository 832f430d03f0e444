# A read-only transaction that does not wait for the disk can see a commit that a crash undoes.
sim: 1
scenario: read_only_skips_sync
about: >-
  The broken variant omits the rule that a read-only transaction also waits until the data that it
  read is synced. The commit had not been acknowledged to the writer, but the reader had already
  seen it.
nodes:
  count: 1
  run: isolation
  variant: read_only_skips_sync
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
disk: {sync: 10ms..30ms}
faults:
  - {every: 200ms..500ms, random: [crash], for: 50ms..200ms, max_down: all}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: acknowledged-commits-survive
expect: {violation: acknowledged-commits-survive}
seeds: 1..20
