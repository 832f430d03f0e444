# A server sends a new field only to the callers whose release knows it.
sim: 1
scenario: negotiation
about: >-
  The caller with release 4.0.3 gets the discount, and the one with 3.0.1 does not. See
  Raptis, Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  - ids: [n1]
    run: upgrades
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
  - {perform: read x, through: old, result: 1}
expect: pass
seeds: 1..5
