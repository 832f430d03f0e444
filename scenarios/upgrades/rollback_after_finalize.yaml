# After the upgrade is finalized, a server that is rolled back refuses to serve.
sim: 1
scenario: rollback_after_finalize
nodes:
  count: 2
  run: upgrades
  settings: {encoding: json, schema: int64 id, release: 1.0.0}
  versions:
    v1: {}
    v2:
      nodes: [n1, n2]
      settings:
        release: 2.0.0
        schema: int64 id; optional string email [since = 2.0.0]
clients: {count: 1, timeout: 200ms}
time: {run: 2s, recover: 0s}
steps:
  - {operator: finalize, release: 2.0.0}
  - {perform: write x = 1, through: n1}
  - {shutdown: n2, restart_as: v1, for: 10ms}
  - {wait: 20ms}
  - {perform: write x = 2, through: n2, result: info}
  - {perform: read x, through: n1, result: 1}
expect: {violation: deployments-are-accepted}
seeds: 1..5
