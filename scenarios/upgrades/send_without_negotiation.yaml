# A server sends a new field to an old caller, which rejects unknown fields.
sim: 1
scenario: send_without_negotiation
nodes:
  - ids: [n1]
    run: upgrades
    variant: send_without_negotiation
    settings:
      encoding: json
      unknown_fields: reject
      schema: int64 id
      release: 3.0.1
      cluster_release: 4.0.0
    versions:
      v4_0:
        nodes: [new]
        settings:
          release: 4.0.3
          schema: int64 id; optional string discount [since = 4.0.0]
      v4_1:
        nodes: [n1]
        settings:
          release: 4.1.2
          schema: int64 id; optional string discount [since = 4.0.0]
  - {ids: [old, new], run: upgrades.caller}
clients: {count: 1}
time: {run: 1s, recover: 0s}
steps:
  - {perform: write x = 1, through: new}
  - {perform: read x, through: new, result: 1}
  - {perform: read x, through: old, result: any}
expect: {violation: messages-decode}
seeds: 1..5
