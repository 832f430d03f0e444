# A transaction on its client's last known snapshot misses commits acknowledged to other clients.
sim: 1
scenario: stale_client_snapshot
about: >-
  The broken variant omits the rule that a snapshot is taken when the transaction begins. This
  separates serializability from strict serializability.
nodes:
  count: 1
  run: isolation
  variant: stale_client_snapshot
  settings: {isolation: serializable_snapshot}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..20
