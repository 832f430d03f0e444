# A server stores a new field before the upgrade is finalized, which prevents a rollback.
sim: 1
scenario: store_before_finalize
nodes:
  count: 2
  run: upgrades
  variant: store_before_finalize
  settings: {encoding: json, unknown_fields: reject, schema: int64 id, release: 1.0.0}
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
  - {perform: write x = 1, through: n1}
  - {shutdown: n2, restart_as: v1, for: 10ms}  # allowed: nothing is finalized
  - {wait: 20ms}
  - {perform: read x, through: n2, result: any}
expect: {violation: stored-records-decode}
seeds: 1..5
