# A power failure on a single machine loses acknowledged records.
sim: 1
scenario: nats_7567
about: >-
  NATS JetStream, 2025: by default, servers acknowledge records before syncing them. Two of five
  servers were paused, and the other three acknowledged records. One of the three lost power and
  restarted without the records. Then the two paused servers resumed and the other two were paused,
  so three servers without the records formed a majority and continued. Here servers crash
  repeatedly, and each crash may lose unsynced writes. Reported as
  github.com/nats-io/nats-server/issues/7567.
nodes: {count: 5, run: raft, variant: entry_without_sync}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [crash, pause], for: 100ms..2s, timing: triggers}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..1000
