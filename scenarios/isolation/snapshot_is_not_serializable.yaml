# Snapshot isolation is not serializable: two transactions can miss each other's writes.
sim: 1
scenario: snapshot_is_not_serializable
about: >-
  Write skew separates snapshot isolation from serializability.
nodes: {count: 1, run: isolation, settings: {isolation: snapshot}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..20
