# The leader serves reads from its local state. Runs are short enough for thousands per second.
sim: 1
scenario: short
about: For fuzzers. Three nodes run for two seconds; the scenario does not specify which faults to inject.
nodes: {count: 3, run: raft, variant: read_without_heartbeat}
clients: {count: 3, timeout: 200ms}
network: {latency: 1ms..5ms}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 2s, recover: 0s}
faults:
  - {every: 500ms..2s, random: [isolate, pause], for: 100ms..1s}
check:
  - linearizable
