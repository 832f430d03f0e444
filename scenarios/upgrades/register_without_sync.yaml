# The registry forgets a schema and reuses its id, so a reader swaps two fields.
sim: 1
scenario: register_without_sync
nodes:
  - ids: [consumer1]
    run: upgrades
    variant: register_without_sync
    settings: {encoding: avro, registry: full, schema: string sender; string recipient}
    versions:
      reordered: {settings: {schema: string recipient; string sender}, nodes: [producer2]}
  - {count: 2, run: upgrades.producer}
clients: {count: 1}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1, through: producer1}
  - {crash: registry, disk: lose-unsynced, for: 10ms}
  - {wait: 20ms}
  - {perform: write y = 2, through: producer2}
  - {perform: read x}
expect: {violation: fields-keep-meaning}
seeds: 1..5
