# A producer ignores that the registry rejected its schema, and breaks the consumer.
sim: 1
scenario: publish_rejected_schema
nodes:
  - ids: [consumer1]
    run: upgrades
    variant: publish_rejected_schema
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
  - {perform: write x = 2, result: any}
  - {perform: read x, result: any}
check: [{invariant: stored-records-decode}]
expect: {violation: stored-records-decode}
seeds: 1..5
