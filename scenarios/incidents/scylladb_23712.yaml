# A server that was unreachable when a tombstone was purged resurrects the deleted value.
sim: 1
scenario: scylladb_23712
about: >-
  ScyllaDB, 2025, found by reading the code rather than in a run: server A stores a hinted write for
  server B, which is down, and then goes down itself. B restarts, and the value is deleted. The
  tombstone is purged after a repair, but A still has its hint. A restarts and delivers the hint,
  which resurrects the value. Here a partition between A and B is enough. Reported as
  github.com/scylladb/scylladb/issues/23712.
nodes:
  count: 3
  run: lww_quorum
  variant: purge_tombstones_early
  settings: {grace: 1s, anti_entropy: 0s, read_repair: none}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 5/s, keys: 6, mix: {read: 40%, write: 30%, cas: 0%, delete: 30%}}
time: {run: 15s, recover: 5s}
faults:
  - {every: 200ms..1s, random: [crash, isolate, pause], for: 1s..5s, timing: triggers}
check:
  - invariant: no-resurrection
expect: {violation: no-resurrection}
seeds: 1..1000
