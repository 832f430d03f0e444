# The second half of a dual write fails, and nothing repeats it.
sim: 1
scenario: dual_write_partial_failure
about: >-
  The index is down for longer than the client waits. The database has committed the write. Version
  checks do not help, because the update never arrives.
nodes:
  count: 2
  run: data_sync
  settings: {sync: dual_write, second_write: versioned}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: index, for: 1500ms}
  - {perform: write x = 1, result: any}
  - {perform: read x, result: 1}
check:
  - invariants
expect: {violation: views-converge}
seeds: 1..3
