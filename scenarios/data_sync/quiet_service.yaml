# Without faults, the views follow the database within milliseconds.
sim: 1
scenario: quiet_service
about: >-
  Three clients read from the cache and write to the database. Change data capture feeds the cache
  and the index.
nodes: {count: 2, run: data_sync, settings: {sync: cdc}}
clients: {count: 3}
workload: {kind: register, rate: 50/s}
time: {run: 3s, recover: 1s}
check:
  - invariants
expect: pass
seeds: 1..3
