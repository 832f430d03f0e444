# Callers, servers and a store with one schema implement a linearizable register.
sim: 1
scenario: quiet_cluster
nodes:
  - count: 3
    run: upgrades
    settings: {schema: int64 id = 1; string email = 2, encoding: [protobuf, avro, json]}
  - {count: 2, run: upgrades.caller}
workload: {kind: register, rate: 20/s}
time: {run: 2s, recover: 1s}
check: [linearizable, invariants, {available: {at_least: 90%}}]
expect: pass
seeds: 1..5
