# Kafka's default of acknowledging without a sync loses no records unless a machine loses power.
sim: 1
scenario: unflushed_log_without_power_loss
about: >-
  The run injects every kind of fault except crashes, and the logs are never synced.
nodes: {count: 5, run: kafka, settings: {partitions: 2, min_insync: 2}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: log, rate: 10/s, keys: 2}
time: {run: 10s, recover: 3s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
check:
  - kafka
  - invariants
expect: pass
seeds: 1..30
