# An old server that updates a JSON record erases the field that it does not know.
sim: 1
scenario: old_server_drops_new_field
about: See Kleppmann, Designing Data-Intensive Applications, figure 4-7.
nodes:
  count: 2
  run: upgrades
  settings: {encoding: json, schema: int64 id}
  versions:
    v2: {settings: {schema: int64 id; optional string email}, nodes: [n2]}
clients: {count: 1}
time: {run: 1s, recover: 0s}
steps:
  - {perform: write x = 1, through: n2}
  - {perform: write x = 2, through: n1}
  - {perform: read x, through: n2, result: 2}
expect: {violation: no-field-lost}
seeds: 1..5
