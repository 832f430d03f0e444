# An upgrade, a partial rollback and a finalization stay safe under faults of all machines.
sim: 1
scenario: everything_at_once
nodes:
  - count: 3
    run: upgrades
    settings:
      encoding: [protobuf, avro, json]
      unknown_fields: reject
      registry: [off, backward_transitive]
      schema: int64 id = 1
      heartbeat: 200ms
      failure_timeout: 1s
    versions:
      v1: {}
      v2:
        settings:
          release: 2.0.0
          schema: int64 id = 1; optional string email = 2 [since = 2.0.0]
  - {count: 2, run: upgrades.caller}
clients: {count: 3}
workload: {kind: register, rate: 10/s, operations: 1000}
time: {run: 12s, recover: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - {at: 1s, crash: caller.all, one_by_one: 2s, restart_as: v2, for: 100ms}
  - {at: 1s, crash: server.all, one_by_one: 1s, restart_as: v2, for: 100ms}
  - {at: 4s, crash: server.all, one_by_one: 500ms, restart_as: v1, for: 100ms}
  - {at: 6s, crash: server.all, one_by_one: 500ms, restart_as: v2, for: 100ms}
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, kill, pause, clock, slow, loss, duplicate, reorder]
    for: 100ms..1s
    max_down: all
steps:
  - {wait: 8s}
  - {operator: finalize, release: 2.0.0, result: any}
check: [linearizable, invariants]
expect: pass
seeds: 1..20
