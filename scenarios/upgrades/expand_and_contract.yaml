# Three rollouts and a backfill change the type of a stored field without an error.
sim: 1
scenario: expand_and_contract
about: See Sato, Parallel Change, 2014.
nodes:
  count: 3
  run: upgrades
  settings:
    schema: int32 amount = 1
  versions:
    expand:  # reads both fields, writes the old one
      settings:
        schema: string amount_text = 2 [means = amount, read_only]; int32 amount = 1
    switch:  # reads both fields, writes the new one
      settings:
        schema: string amount_text = 2 [means = amount]; int32 amount = 1 [read_only]
    contract:
      settings:
        schema: string amount_text = 2 [means = amount]
workload: {kind: register, rate: 20/s, operations: 1000}
time: {run: 10s, recover: 1s}
faults:
  - {at: 1s, shutdown: server.all, one_by_one: 500ms, restart_as: expand, for: 100ms}
  - {at: 3s, shutdown: server.all, one_by_one: 500ms, restart_as: switch, for: 100ms}
  - {at: 8s, shutdown: server.all, one_by_one: 500ms, restart_as: contract, for: 100ms}
steps:
  - {wait: 5s}
  - {operator: backfill}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
