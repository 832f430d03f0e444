# Each schema can read the records of the previous one, but the third cannot read the first.
sim: 1
scenario: backward_is_not_transitive
nodes:
  count: 1
  run: upgrades
  settings: {encoding: avro, registry: backward, schema: int64 id}
  versions:
    v2: {settings: {schema: int64 id; optional string email}}
    v3: {settings: {schema: int64 id; string email}}
clients: {count: 1}
time: {run: 4s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {shutdown: n1, restart_as: v2, for: 10ms}
  - {perform: write y = 2}
  - {shutdown: n1, restart_as: v3, for: 10ms}
  - {perform: write y = 3, result: any}
  - {perform: read x, result: fail}
expect: {violation: stored-records-decode}
seeds: 1..5
