# A search that trusts the index returns a row that cannot be loaded.
sim: 1
scenario: return_dangling_hit
about: >-
  Same steps as index_ahead_of_database.
nodes:
  count: 2
  run: data_sync
  variant: return_dangling_hit
  settings: {sync: event_sourcing, reads: search}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Events, to: database, id: lag}
  - {perform: write x = 1, client: c1}
  - {wait: 20ms}
  - {perform: read x, client: c2, result: any}
  - {end: lag}
  - {wait: 20ms}
  - {perform: read x, client: c2, result: 1}
check:
  - invariants
expect: {violation: search-results-exist}
seeds: 1..3
