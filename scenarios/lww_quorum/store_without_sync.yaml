# If replicas acknowledge before syncing, a crash leaves a write on fewer than W replicas.
sim: 1
scenario: store_without_sync
about: >-
  The broken variant omits the rule that an acknowledged write is durable.
nodes: {count: 3, run: lww_quorum, variant: store_without_sync}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 30/s, keys: 2, mix: {read: 30%, write: 70%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 20ms..100ms, max_down: minority}
check:
  - invariant: replica-acks-are-durable
expect: {violation: replica-acks-are-durable}
seeds: 1..20
