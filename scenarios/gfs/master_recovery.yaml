# All masters restart. They recover the namespace from a checkpoint and the log, and the locations
# from heartbeats.
sim: 1
scenario: master_recovery
nodes: {count: 3, run: gfs, settings: {chunk_size: 4, snapshot_every: 4}}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 3s}
steps:
  - {perform: add x 1, client: c1}
  - {perform: add x 2, client: c1}
  - {perform: add x 3, client: c1}
  - {crash: master.all, disk: lose-unsynced, for: 100ms}
  - {perform: read x, client: c2, result: [1, 2, 3]}
  - {perform: add x 4, client: c2}
expect: pass
seeds: 1..3
