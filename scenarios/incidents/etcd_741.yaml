# A deposed leader that serves reads from its local state returns stale values.
sim: 1
scenario: etcd_741
about: >-
  etcd, 2014: a server that believed it was the leader served "consistent" reads from its local
  state, without contacting a quorum. A deposed leader returned values that had been overwritten.
  Reported as github.com/etcd-io/etcd/issues/741.
nodes: {count: 5, run: raft, variant: read_without_heartbeat}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s, recover: 2s}
faults:
  - {every: 1s..3s, random: [partition, isolate], for: 500ms..2s}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..1000
