# With per-client snapshots, a reader still sees the old balance after a withdrawal has completed.
sim: 1
scenario: stale_balance
about: >-
  A snapshot contains only the commits that its client knew of. A serial order exists, but it
  contradicts real time (compare client_snapshot_is_serializable). See Raptis, Distributed Systems
  for Practitioners, figure 16.
nodes:
  count: 1
  run: isolation
  variant: stale_client_snapshot
  settings: {isolation: serializable_snapshot}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 100], client: c1}
  - {perform: [read x], client: c1, result: [100]}
  - {perform: [read x], client: c2, result: any}
  - {perform: [write x = 80], client: c2}
  - {perform: [read x], client: c1, result: [100]}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
