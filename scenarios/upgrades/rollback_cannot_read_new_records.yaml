# An upgrade from int32 to int64 works with Avro, but its rollback does not.
sim: 1
scenario: rollback_cannot_read_new_records
nodes:
  count: 1
  run: upgrades
  settings: {encoding: avro, schema: int32 amount}
  versions:
    v1: {}
    v2: {settings: {schema: int64 amount}}
clients: {count: 1}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {shutdown: n1, restart_as: v2, for: 10ms}
  - {perform: read x, result: 1}
  - {perform: write x = 2}
  - {shutdown: n1, restart_as: v1, for: 10ms}
  - {perform: read x, result: fail}
expect: {violation: stored-records-decode}
seeds: 1..5
