# With Protocol Buffers, a new optional field survives an upgrade and a rollback.
sim: 1
scenario: add_optional_field
about: >-
  Old servers preserve the field that they do not know, and new servers use its default. See
  Raptis, Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: upgrades
  settings:
    encoding: protobuf
    schema: int64 id = 1
  versions:
    v1: {}
    v2: {settings: {schema: int64 id = 1; optional string email = 2}}
workload: {kind: register, rate: 20/s}
time: {run: 8s, recover: 1s}
faults:
  - {at: 1s, shutdown: server.all, one_by_one: 1s, restart_as: v2, for: 100ms}
  - {at: 5s, shutdown: server.all, one_by_one: 1s, restart_as: v1, for: 100ms}
expect: pass
seeds: 1..5
