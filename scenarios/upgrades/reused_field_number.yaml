# A new field with the number of a removed one receives the old field's data.
sim: 1
scenario: reused_field_number
nodes:
  count: 1
  run: upgrades
  settings: {schema: int64 id = 1; string password_hint = 2}
  versions:
    v2: {settings: {schema: int64 id = 1}}
    v3: {settings: {schema: int64 id = 1; string nickname = 2}}
clients: {count: 1}
time: {run: 1s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {shutdown: n1, restart_as: v2, for: 10ms}
  - {perform: write x = 2}  # preserves field 2
  - {shutdown: n1, restart_as: v3, for: 10ms}
  - {perform: read x}
expect: {violation: fields-keep-meaning}
seeds: 1..5
