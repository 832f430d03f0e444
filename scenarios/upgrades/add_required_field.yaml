# A new required field makes the records of the old version unreadable.
sim: 1
scenario: add_required_field
nodes:
  count: 2
  run: upgrades
  settings: {encoding: avro, schema: int64 id}
  versions:
    v2: {settings: {schema: int64 id; string email}}
clients: {count: 1}
time: {run: 1s, recover: 0s}
steps:
  - {perform: write x = 1, through: n1}
  - {shutdown: n2, restart_as: v2, for: 10ms}
  - {wait: 20ms}
  - {perform: read x, through: n2, result: fail}
expect: {violation: stored-records-decode}
seeds: 1..5
