# A power failure of the whole cluster loses an append that was only in the page caches.
sim: 1
scenario: ack_before_sync
nodes: {count: 3, run: gfs, variant: ack_before_sync, settings: {mode: hdfs}}
clients: {count: 2, timeout: 3s}
time: {run: 3s, recover: 3s}
steps:
  - {perform: add x 1, client: c1}
  - {crash: chunkserver.all, disk: lose-unsynced, for: 100ms}
check: [invariants]
expect: {violation: acknowledged-is-consistent}
seeds: 1..3
