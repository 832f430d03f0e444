# Leases stay safe across restarts in a ring partition, where each server sees a different majority.
sim: 1
scenario: leases_in_a_ring
about: >-
  Five servers form a ring and can reach only their neighbours. One after another, they crash for a
  few milliseconds. A restarted server must wait before it votes, because a neighbour may still be
  serving lease reads.
nodes: {count: 5, run: raft, settings: {leases: on}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms}
workload: {kind: register, rate: 2/s, keys: 1, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 20s, recover: 5s}
faults:
  - {every: 1s..4s, random: [ring], for: 1s..4s, max_down: all}
  - {every: 100ms..500ms, random: [crash], for: 1ms..50ms, max_down: all}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
