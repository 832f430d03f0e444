# A gated field is stored only after every server is upgraded, so a rollback is safe until then.
sim: 1
scenario: finalize_after_rollout
about: >-
  The cluster release acts like Corda's minimum platform version. See Raptis, Distributed Systems
  for Practitioners, the case study on Corda.
nodes:
  count: 3
  run: upgrades
  settings: {encoding: json, schema: int64 id, release: 1.0.0}
  versions:
    v1: {}
    v2:
      settings:
        release: 2.0.0
        schema: int64 id; optional string email [since = 2.0.0]
workload: {kind: register, rate: 20/s, operations: 1000}
time: {run: 8s, recover: 1s}
faults:
  - {at: 1s, shutdown: server.all, one_by_one: 500ms, restart_as: v2, for: 100ms}
  - {at: 3s, shutdown: server.all, one_by_one: 500ms, restart_as: v1, for: 100ms}
  - {at: 5s, shutdown: server.all, one_by_one: 500ms, restart_as: v2, for: 100ms}
steps:
  - {wait: 7s}
  - {operator: finalize, release: 2.0.0}
expect: pass
seeds: 1..5
