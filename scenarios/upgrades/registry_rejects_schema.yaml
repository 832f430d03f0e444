# The registry stops a producer whose records the consumers could not read.
sim: 1
scenario: registry_rejects_schema
about: See Raptis, Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  - ids: [consumer1]
    run: upgrades
    settings: {encoding: avro, registry: forward, schema: int64 id; string email}
    versions:
      v2: {settings: {schema: int64 id}}
  - {ids: [producer1], run: upgrades.producer}
clients: {count: 1, timeout: 200ms}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {shutdown: producer1, restart_as: v2, for: 10ms}
  - {wait: 20ms}
  - {perform: write x = 2, result: info}
  - {perform: read x, result: 1}
expect: {violation: deployments-are-accepted}
seeds: 1..5
